package lnhub.ops.api;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Refuses a request with an unsigned number that Java would read as a negative one, and names it as it was sent. */
final class UnsignedNumbers implements ServerInterceptor {
    private static final Set<FieldDescriptor.Type> UNSIGNED = EnumSet.of(FieldDescriptor.Type.UINT32,
            FieldDescriptor.Type.UINT64, FieldDescriptor.Type.FIXED32, FieldDescriptor.Type.FIXED64);
    /** The full names of fields that are read in their whole range. */
    private static final Pattern WHOLE_RANGE = Pattern.compile(String.join("|",
            // Ids and record types.
            ".*[._]chan(nel)?_ids?", ".*\\.root_key_id", ".*Entry\\.key", ".*\\.Outpoint\\.index",
            // Fees that are a u32 in BOLT 7.
            ".*\\.(fee_base_msat|fee_proportional_millionths|fee_rate_ppm)",
            // Limits and offsets, where clients send the largest number for none.
            "lnrpc\\..*\\.(index_offset|max_payments|max_transactions|num_max_invoices|num_max_events)",
            ".*\\.(max_shard_size_msat|num_confs|height_hint|offset)", ".*\\.ChannelAcceptResponse\\..*"));

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(ServerCall<Q, A> call, Metadata headers,
            ServerCallHandler<Q, A> next) {
        RefusableCall<Q, A> refusable = new RefusableCall<>(call, call.getMethodDescriptor());
        return new RefusingListener<Q, Q>(next.startCall(refusable, headers), refusable, request -> {
            ((Message) request).getAllFields().forEach(UnsignedNumbers::check);
            return request;
        });
    }

    private static void check(FieldDescriptor field, Object value) {
        switch (value) {
            case Message message -> message.getAllFields().forEach(UnsignedNumbers::check);
            case List<?> values -> values.forEach(each -> check(field, each));
            case Long number when number < 0 -> refuseIfUnsigned(field, Long.toUnsignedString(number));
            case Integer number when number < 0 -> refuseIfUnsigned(field, Integer.toUnsignedString(number));
            default -> { }
        }
    }

    private static void refuseIfUnsigned(FieldDescriptor field, String sent) {
        if (UNSIGNED.contains(field.getType()) && !WHOLE_RANGE.matcher(field.getFullName()).matches()) {
            throw Status.INVALID_ARGUMENT.withDescription(field.getName() + " is too large, got " + sent)
                    .asRuntimeException();
        }
    }
}
