package lnhub.ops.api;

import io.grpc.HandlerRegistry;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.List;
import lnhub.ops.chainrpc.ChainKitGrpc;
import lnhub.ops.chainrpc.ChainNotifierGrpc;
import lnhub.ops.hubrpc.BooksGrpc;
import lnhub.ops.hubrpc.FeesGrpc;
import lnhub.ops.hubrpc.HubGrpc;
import lnhub.ops.hubrpc.OffersGrpc;
import lnhub.ops.hubrpc.PageGrpc;
import lnhub.ops.hubrpc.SplicesGrpc;
import lnhub.ops.invoicesrpc.InvoicesGrpc;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.StateGrpc;
import lnhub.ops.peersrpc.PeersGrpc;
import lnhub.ops.routerrpc.RouterGrpc;
import lnhub.ops.signrpc.SignerGrpc;
import lnhub.ops.verrpc.VersionerGrpc;
import lnhub.ops.walletrpc.WalletKitGrpc;
import lnhub.ops.wtclientrpc.WatchtowerClientGrpc;

/** Answers calls to what does not exist in the words of grpc-go, since clients of lnd tell versions apart by them. */
public final class UnknownMethods extends HandlerRegistry {
    /** All that there are. */
    public static final List<ServiceDescriptor> SERVICES = List.of(LightningGrpc.getServiceDescriptor(),
            StateGrpc.getServiceDescriptor(), RouterGrpc.getServiceDescriptor(),
            VersionerGrpc.getServiceDescriptor(), InvoicesGrpc.getServiceDescriptor(),
            WalletKitGrpc.getServiceDescriptor(), ChainNotifierGrpc.getServiceDescriptor(),
            PeersGrpc.getServiceDescriptor(), SignerGrpc.getServiceDescriptor(),
            HubGrpc.getServiceDescriptor(), FeesGrpc.getServiceDescriptor(), PageGrpc.getServiceDescriptor(),
            OffersGrpc.getServiceDescriptor(), SplicesGrpc.getServiceDescriptor(), BooksGrpc.getServiceDescriptor(),
            ChainKitGrpc.getServiceDescriptor(), WatchtowerClientGrpc.getServiceDescriptor());

    @Override
    public ServerMethodDefinition<?, ?> lookupMethod(String fullName, String authority) {
        MethodDescriptor<byte[], byte[]> method = MethodDescriptor.newBuilder(new Unread(), new Unread())
                .setType(MethodType.UNKNOWN).setFullMethodName(fullName).build();
        Status status = Status.UNIMPLEMENTED.withDescription(description(fullName));
        return ServerMethodDefinition.create(method, (call, headers) -> refuse(call, status));
    }

    private static ServerCall.Listener<byte[]> refuse(ServerCall<byte[], byte[]> call, Status status) {
        call.close(status, new Metadata());
        return new ServerCall.Listener<>() { };
    }

    static String description(String fullName) {
        int slash = fullName.lastIndexOf('/');
        String service = slash < 0 ? fullName : fullName.substring(0, slash);
        return SERVICES.stream().anyMatch(known -> known.getName().equals(service))
                ? "unknown method " + fullName.substring(slash + 1) + " for service " + service
                : "unknown service " + service;
    }

    /** The request's bytes are left where they are: nobody will look at them. */
    private static final class Unread implements MethodDescriptor.Marshaller<byte[]> {
        @Override
        public InputStream stream(byte[] value) {
            return new ByteArrayInputStream(value);
        }

        @Override
        public byte[] parse(InputStream stream) {
            return new byte[0];
        }
    }
}
