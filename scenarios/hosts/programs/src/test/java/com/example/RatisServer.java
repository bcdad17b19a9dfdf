package com.example;

import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.netty.NettyConfigKeys;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.SupportedRpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.TimeDuration;

/** The service of {@link KvServer} on Apache Ratis, with its own log files, threads and Netty. */
final class RatisServer {
    private static final int PORT = 9_000;
    private static final File FOLDER = new File("raft");

    private RatisServer() {}

    private static final class Values extends BaseStateMachine {
        private final Map<String, String> values = new ConcurrentHashMap<>();

        @Override
        public CompletableFuture<Message> query(Message key) {
            return CompletableFuture.completedFuture(
                    Message.valueOf(values.getOrDefault(key.getContent().toStringUtf8(), "-")));
        }

        @Override
        public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
            LogEntryProto entry = transaction.getLogEntry();
            String[] words =
                    entry.getStateMachineLogEntry().getLogData().toStringUtf8().split(" ", -1);
            values.put(words[0], words[1]);
            updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
            return CompletableFuture.completedFuture(Message.valueOf("ok"));
        }
    }

    static void serve(String self, List<String> servers) throws IOException {
        RaftProperties properties = new RaftProperties();
        RaftConfigKeys.Rpc.setType(properties, SupportedRpcType.NETTY);
        NettyConfigKeys.Server.setPort(properties, PORT);
        RaftServerConfigKeys.setStorageDir(properties, List.of(FOLDER));
        // By default, a leader that has lost its followers does not stand for election for ten seconds, though it may
        // be the only one that can win.
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(
                properties, TimeDuration.valueOf(1, TimeUnit.SECONDS));
        RaftGroup group = RaftGroup.valueOf(
                RaftGroupId.valueOf(new UUID(1, 2)),
                servers.stream()
                        .map(server -> RaftPeer.newBuilder()
                                .setId(server)
                                .setAddress(server + ":" + PORT)
                                .build())
                        .toList());
        RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf(self))
                .setGroup(group)
                .setOption(FOLDER.exists() ? RaftStorage.StartupOption.RECOVER : RaftStorage.StartupOption.FORMAT)
                .setStateMachine(new Values())
                .setProperties(properties)
                .build()
                .start();
        RaftClient client = RaftClient.newBuilder()
                .setRaftGroup(group)
                .setProperties(properties)
                .build();
        LineServer.serve(7000, words -> {
            RaftClientReply reply = words[0].equals("write")
                    ? client.io().send(Message.valueOf(words[1] + " " + words[2]))
                    : client.io().sendReadOnly(Message.valueOf(words[1]));
            if (!reply.isSuccess()) {
                throw reply.getException();
            }
            return reply.getMessage().getContent().toStringUtf8();
        });
    }
}
