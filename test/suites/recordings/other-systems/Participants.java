import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderLatchListener;
import org.apache.curator.framework.recipes.leader.LeaderSelector;
import org.apache.curator.framework.recipes.leader.LeaderSelectorListenerAdapter;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;

/**
 * Participants of an election. Reads the commands "join SID ADDRESS", "begin" and "close SID", and prints "joined SID",
 * "leads SID" and "stops SID".
 */
public class Participants {
  static final String PATH = System.getProperty("path");
  static final int SESSION_MS = Integer.getInteger("sessionMs");
  /** A selector's first turn is timed from the start of the scenario. */
  static final CountDownLatch begun = new CountDownLatch(1);
  static final Map<String, LeaderLatch> latches = new HashMap<>();

  public static void main(String[] args) throws Exception {
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = input.readLine()) != null; ) {
      String[] words = line.split(" ");
      if (words[0].equals("join")) join(words[1], words[2]);
      if (words[0].equals("begin")) begun.countDown();
      if (words[0].equals("close")) latches.get(words[1]).close(LeaderLatch.CloseMode.NOTIFY_LEADER);
    }
    System.exit(0);
  }

  static void report(String sid, boolean leads) {
    System.out.println((leads ? "leads " : "stops ") + sid);
  }

  static void join(String sid, String address) throws Exception {
    String recipe = System.getProperty("recipe");
    if (recipe.equals("znode-race")) new Racer(sid, address).joined.await();
    else if (recipe.equals("LeaderLatch")) joinLatch(sid, connect(address));
    else joinSelector(sid, connect(address));
    System.out.println("joined " + sid);
  }

  static CuratorFramework connect(String address) {
    // The ensemble tracker would leave the proxy for the server's own address.
    CuratorFramework client = CuratorFrameworkFactory.builder().connectString(address).ensembleTracker(false)
        .sessionTimeoutMs(SESSION_MS).retryPolicy(new ExponentialBackoffRetry(1000, 3)).build();
    client.start();
    return client;
  }

  static void joinLatch(String sid, CuratorFramework client) throws Exception {
    LeaderLatch latch = new LeaderLatch(client, PATH, sid);
    latch.addListener(new LeaderLatchListener() {
      public void isLeader() {
        report(sid, true);
      }

      public void notLeader() {
        report(sid, false);
      }
    });
    latches.put(sid, latch);
    latch.start();
    while (latch.getOurPath() == null) Thread.sleep(10);
  }

  static void joinSelector(String sid, CuratorFramework client) throws Exception {
    LeaderSelector selector = new LeaderSelector(client, PATH, new LeaderSelectorListenerAdapter() {
      public void takeLeadership(CuratorFramework ignored) throws InterruptedException {
        report(sid, true);
        try {
          begun.await();
          Thread.sleep(Integer.getInteger("turnMs"));
        } finally {
          report(sid, false);
        }
      }
    });
    selector.setId(sid);
    selector.autoRequeue();
    selector.start();
    while (selector.getParticipants().stream().noneMatch(one -> one.getId().equals(sid))) Thread.sleep(10);
  }

  /** The naive recipe: create each partition's znode, read and watch it, and try again when it is deleted. */
  static class Racer implements Watcher {
    static final int PARTITIONS = Integer.getInteger("partitions");
    final CountDownLatch joined = new CountDownLatch(PARTITIONS);
    final String sid;
    final String address;
    ZooKeeper client;
    boolean hasRaced;
    boolean leads;

    Racer(String sid, String address) {
      this.sid = sid;
      this.address = address;
      openSession();
    }

    synchronized void openSession() {
      hasRaced = false;
      try {
        client = new ZooKeeper(address, SESSION_MS, this);
      } catch (IOException error) {
        throw new UncheckedIOException(error);
      }
    }

    public synchronized void process(WatchedEvent event) {
      if (event.getType() == Event.EventType.NodeDeleted) {
        setLeads(event.getPath(), false);
        create(event.getPath());
      } else if (event.getState() == Event.KeeperState.Expired) {
        setLeads(PATH + "-1", false);
        openSession();
      } else if (event.getState() == Event.KeeperState.SyncConnected && !hasRaced) {
        hasRaced = true;
        for (int partition = 1; partition <= PARTITIONS; partition++) create(PATH + "-" + partition);
      }
    }

    void create(String path) {
      client.create(path, sid.getBytes(), Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL, (code, asked, context, name) -> {
        if (code == Code.OK.intValue()) setLeads(path, true);
        if (code == Code.OK.intValue() || code == Code.NODEEXISTS.intValue()) read(path);
      }, null);
    }

    void read(String path) {
      client.getData(path, true, (code, asked, context, data, stat) -> {
        if (code == Code.NONODE.intValue()) create(path);
        if (code != Code.OK.intValue()) return;
        setLeads(path, new String(data).equals(sid));
        joined.countDown();
      }, null);
    }

    /** Like a trace, the recording shows only the role in partition 1. */
    void setLeads(String path, boolean now) {
      if (!path.equals(PATH + "-1") || now == leads) return;
      leads = now;
      report(sid, now);
    }
  }
}
