import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.Properties;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;

/** Parses each zoo.cfg that standard input names, and prints one line per file: "accepted", or the innermost exception. */
public class ParseConfigs {
    public static void main(String[] args) throws Exception {
        Properties initial = (Properties) System.getProperties().clone();
        BufferedReader names = new BufferedReader(new InputStreamReader(System.in));
        for (String name; (name = names.readLine()) != null; ) {
            // The parser keeps some settings in static fields and system properties.
            System.setProperties((Properties) initial.clone());
            QuorumPeerConfig.setStandaloneEnabled(true);
            QuorumPeerConfig.setReconfigEnabled(false);
            try {
                new QuorumPeerConfig().parse(name);
                System.out.println("accepted");
            } catch (Exception exception) {
                Throwable cause = exception;
                while (cause.getCause() != null) cause = cause.getCause();
                String message = cause instanceof NullPointerException ? "" : ": " + cause.getMessage();
                System.out.println(cause.getClass().getSimpleName() + message);
            }
        }
    }
}
