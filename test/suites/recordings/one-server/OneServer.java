package org.apache.zookeeper.server.quorum;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.server.quorum.flexible.QuorumHierarchical;
import org.apache.zookeeper.server.quorum.flexible.QuorumMaj;
import org.apache.zookeeper.server.quorum.flexible.QuorumVerifier;

/**
 * Runs ZooKeeper's own FastLeaderElection as one server, gives it the notifications of a script, and prints what it
 * sent and what it came to. There is no network: the connection manager is this program.
 *
 * Standard input has a case a line, its parts separated by blanks:
 * configuration (lines of a zoo.cfg, separated by commas), sid, zxid, currentEpoch, logical clock, and then the
 * notifications, each from:state:leader:zxid:electionEpoch:peerEpoch, all numbers in decimal.
 */
final class OneServer extends QuorumPeer {

    private static final String[] STATES = {"LOOKING", "FOLLOWING", "LEADING", "OBSERVING"};
    /** Longer than FastLeaderElection.finalizeWait, so that a server with a quorum has decided by then. */
    private static final long DECISION_MS = 500;

    private final QuorumVerifier verifier;
    private final long zxid;
    private final long epoch;

    private OneServer(QuorumVerifier verifier, long sid, long zxid, long epoch) throws Exception {
        this.verifier = verifier;
        this.zxid = zxid;
        this.epoch = epoch;
        setMyid(sid);
        if (!verifier.getVotingMembers().containsKey(sid)) {
            setLearnerType(LearnerType.OBSERVER);
        }
        setCurrentVote(new Vote(sid, zxid, epoch));
    }

    @Override
    public QuorumVerifier getQuorumVerifier() {
        return verifier;
    }

    @Override
    public long getLastLoggedZxid() {
        return zxid;
    }

    @Override
    public long getCurrentEpoch() throws IOException {
        return epoch;
    }

    /** Hands over the notifications of the script, and keeps what the election sends. */
    private static final class Script extends QuorumCnxManager {

        private final long self;
        private final LinkedBlockingQueue<Message> toHear = new LinkedBlockingQueue<>();
        private final List<String> sent = Collections.synchronizedList(new ArrayList<>());
        private volatile boolean idle;

        Script(OneServer server) {
            super(server, server.getId(), server.getView(), null, null, 1000, false, 3, false);
            self = server.getId();
        }

        @Override
        public Message pollRecvQueue(long timeout, TimeUnit unit) throws InterruptedException {
            idle = true;
            Message message = toHear.poll(timeout, unit);
            idle = message == null;
            return message;
        }

        /** What a server sends to itself comes back, as in the method that this replaces. */
        @Override
        public void toSend(Long sid, ByteBuffer buffer) {
            ByteBuffer read = buffer.duplicate();
            read.position(0);
            int state = read.getInt();
            long leader = read.getLong();
            String vote = vote(leader, read.getLong(), read.getLong(), read.getLong());
            sent.add("{\"to\":" + sid + ",\"state\":\"" + STATES[state] + "\"," + vote + "}");
            if (sid == self) {
                hear(sid, buffer);
            }
        }

        void hear(long sid, ByteBuffer buffer) {
            idle = false;
            buffer.position(0);
            toHear.add(new Message(buffer, sid));
        }

        @Override
        public boolean haveDelivered() {
            return true;
        }

        @Override
        public void connectAll() {
        }
    }

    private static String vote(long leader, long zxid, long electionEpoch, long peerEpoch) {
        // An observer has nothing to propose, and sends Long.MIN_VALUE for all of it.
        boolean nobody = leader == Long.MIN_VALUE;
        return "\"leader\":" + (nobody ? "null" : leader)
            + ",\"zxid\":\"0x" + Long.toHexString(nobody ? 0 : zxid)
            + "\",\"peerEpoch\":" + (nobody ? 0 : peerEpoch)
            + ",\"electionEpoch\":" + electionEpoch;
    }

    private static QuorumVerifier verifierOf(String configuration) throws Exception {
        Properties properties = new Properties();
        for (String line : configuration.split(",")) {
            properties.setProperty(line.substring(0, line.indexOf('=')), line.substring(line.indexOf('=') + 1));
        }
        return configuration.contains("group.") ? new QuorumHierarchical(properties) : new QuorumMaj(properties);
    }

    private static String run(String line) throws Exception {
        String[] parts = line.split(" ");
        QuorumVerifier verifier = verifierOf(parts[0]);
        OneServer server = new OneServer(
            verifier, Long.parseLong(parts[1]), Long.parseLong(parts[2]), Long.parseLong(parts[3]));
        Script script = new Script(server);
        FastLeaderElection election = new FastLeaderElection(server, script);
        election.logicalclock.set(Long.parseLong(parts[4]));
        election.start();
        Thread looking = new Thread(() -> {
            try {
                server.setCurrentVote(election.lookForLeader());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        looking.start();
        for (int at = 5; at < parts.length; at++) {
            settle(election, script, looking);
            String[] said = parts[at].split(":");
            int state = List.of(STATES).indexOf(said[1]);
            byte[] configuration = verifier.toString().getBytes();
            script.hear(Long.parseLong(said[0]), FastLeaderElection.buildMsg(state, Long.parseLong(said[2]),
                Long.parseLong(said[3]), Long.parseLong(said[4]), Long.parseLong(said[5]), configuration));
        }
        settle(election, script, looking);
        looking.join(DECISION_MS);
        String state = server.getPeerState().toString();
        Vote vote = looking.isAlive() ? election.getVote() : server.getCurrentVote();
        long clock = election.logicalclock.get();
        election.shutdown();
        looking.interrupt();
        return "{\"outcome\":{\"state\":\"" + state + "\"," + vote(vote.getId(), vote.getZxid(), clock, vote.getPeerEpoch())
            + "},\"sent\":[" + String.join(",", script.sent) + "]}";
    }

    /** Waits until all that was said has been handled: every thread of the election waits for something new. */
    private static void settle(FastLeaderElection election, Script script, Thread looking) throws Exception {
        for (int quiet = 0; quiet < 3; Thread.sleep(1)) {
            boolean waits = !looking.isAlive() || looking.getState() == Thread.State.TIMED_WAITING;
            boolean heard = script.idle && script.toHear.isEmpty() && (!looking.isAlive() || election.recvqueue.isEmpty());
            quiet = waits && heard && election.sendqueue.isEmpty() ? quiet + 1 : 0;
        }
    }

    public static void main(String[] arguments) throws Exception {
        // Nothing is sent again: what a wait in vain does depends on how fast the machine is.
        System.setProperty("zookeeper.fastleader.minNotificationInterval", "60000");
        ExecutorService pool = Executors.newFixedThreadPool(Integer.parseInt(arguments[0]));
        List<Future<String>> outcomes = new ArrayList<>();
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            String each = line;
            outcomes.add(pool.submit(() -> run(each)));
        }
        int status = 1;
        try {
            for (Future<String> outcome : outcomes) {
                System.out.println(outcome.get());
            }
            status = 0;
        } finally {
            // Threads of the elections would keep the program alive.
            System.exit(status);
        }
    }
}
