package bugs;

import dev.orrery.junit.SimulationTest;
import dev.orrery.junit.Trial;
import dev.orrery.programs.Program;
import dev.orrery.programs.ProgramClients;
import dev.orrery.sim.check.model.EchoModel;
import dev.orrery.sim.system.Invocation;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.netty.NettyConfigKeys;
import org.apache.ratis.proto.RaftProtos.ReplicationLevel;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.rpc.SupportedRpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.TimeDuration;

/** RATIS-2329: The leader keeps a connection on which all requests time out, so a follower receives no entries long after a partition has healed. */
final class Ratis2329 {
    @SimulationTest(seeds = 1, regressions = 1)
    void followerCatchesUp(Trial trial) {
        trial.servers(3, Program.server(Ratis2329::serve))
                .clients(1, Program.client(Ratis2329::client))
                .workload((client, ordinal, random) -> new Invocation("echo", null, "" + ordinal), new EchoModel())
                .rate(1)
                .faults("[{partition: {}, every: 10s..40s, for: 10s..2m}]")
                .set("heal", "{at: 100s, converge-within: 20s}")
                .run(Duration.ofSeconds(122));
    }

    private static RaftProperties properties() {
        RaftProperties properties = new RaftProperties();
        RaftConfigKeys.Rpc.setType(properties, SupportedRpcType.NETTY);
        NettyConfigKeys.Server.setPort(properties, 9000);
        // By default, a leader that has stepped down does not stand for election for ten seconds.
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, TimeDuration.ONE_SECOND);
        return properties;
    }

    private static RaftGroup group(List<String> servers) {
        return RaftGroup.valueOf(
                RaftGroupId.valueOf(new UUID(1, 2)),
                servers.stream()
                        .map(server -> RaftPeer.newBuilder()
                                .setId(server)
                                .setAddress(server + ":9000")
                                .build())
                        .toList());
    }

    /** Starts a server whose state machine answers each committed entry with its text. */
    static void serve(String self, List<String> servers) throws IOException {
        RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf(self))
                .setGroup(group(servers))
                .setStateMachine(new BaseStateMachine())
                .setProperties(properties())
                .build()
                .start();
    }

    /** Returns a client that waits until all servers have its entry. */
    static ProgramClients.Calls client(List<String> servers) {
        RaftClient client = RaftClient.newBuilder()
                .setRaftGroup(group(servers))
                .setProperties(properties())
                .setRetryPolicy(RetryPolicies.retryUpToMaximumCountWithFixedSleep(
                        5, TimeDuration.valueOf(200, TimeUnit.MILLISECONDS)))
                .build();
        return (f, key, text) -> {
            RaftClientReply reply = client.io().send(Message.valueOf((String) text));
            client.io().watch(reply.getLogIndex(), ReplicationLevel.ALL);
            return reply.getMessage().getContent().toStringUtf8();
        };
    }
}
