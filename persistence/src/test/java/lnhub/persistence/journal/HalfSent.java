package lnhub.persistence.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;

/** The connection of a process that froze while it sent a batch. */
public final class HalfSent {
    private HalfSent() {
    }

    /** PostgreSQL's protocol, since its driver sends a batch as a whole: begin, one insert, and no end of the batch. */
    public static Socket batch(DataSource tables, String insert) throws IOException, SQLException {
        URI address = address(tables);
        Socket socket = new Socket("localhost", address.getPort());
        DataOutputStream out = new DataOutputStream(socket.getOutputStream());
        String start = "user\0postgres\0database\0" + address.getPath().substring(1) + "\0\0";
        out.writeInt(8 + start.length());
        out.writeInt(3 << 16);
        out.writeBytes(start);
        for (String sql : new String[] {"BEGIN", insert}) {
            send(out, 'P', "\0" + sql + "\0\0\0");
            send(out, 'B', "\0".repeat(8));
            send(out, 'E', "\0".repeat(5));
        }
        send(out, 'H', "");
        StringBuilder answer = new StringBuilder();
        while (answer.indexOf("INSERT 0 1") < 0) {
            byte[] some = new byte[1_000];
            int length = socket.getInputStream().read(some);
            assertThat(length).as("after " + answer).isPositive();
            answer.append(new String(some, 0, length, StandardCharsets.ISO_8859_1));
        }
        return socket;
    }

    static URI address(DataSource tables) throws SQLException {
        try (Connection connection = tables.getConnection()) {
            return URI.create(connection.getMetaData().getURL().substring("jdbc:".length()));
        }
    }

    private static void send(DataOutputStream out, char type, String body) throws IOException {
        out.writeByte(type);
        out.writeInt(4 + body.length());
        out.writeBytes(body);
    }
}
