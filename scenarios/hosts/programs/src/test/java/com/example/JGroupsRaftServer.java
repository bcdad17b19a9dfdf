package com.example;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import org.jgroups.JChannel;
import org.jgroups.raft.blocks.ReplicatedStateMachine;

/** The service of {@link KvServer} on the replicated map of jgroups-raft, with its own TCP, failure detection and log file. */
final class JGroupsRaftServer {
    private static final long TIMEOUT_MILLIS = 2_000;

    private JGroupsRaftServer() {}

    static void serve(String self, List<String> servers) throws Exception {
        JChannel channel =
                new JChannel(new ByteArrayInputStream(stack(self, servers).getBytes(StandardCharsets.UTF_8)));
        ReplicatedStateMachine<String, String> map =
                new ReplicatedStateMachine<String, String>(channel.name(self)).timeout(TIMEOUT_MILLIS);
        channel.connect("store");
        LineServer.serve(7000, words -> {
            if (words[0].equals("write")) {
                map.put(words[1], words[2]);
                return "ok";
            }
            String value = map.get(words[1]);
            return value == null ? "-" : value;
        });
    }

    private static String stack(String self, List<String> servers) {
        String hosts = servers.stream().map(server -> server + "[7800]").collect(Collectors.joining(","));
        return """
                <config xmlns="urn:org:jgroups">
                  <TCP bind_addr="%s" bind_port="7800" port_range="0" diag.enabled="false"/>
                  <TCPPING initial_hosts="%s" port_range="0"/>
                  <MERGE3 min_interval="500" max_interval="1500"/>
                  <FD_SOCK2/>
                  <FD_ALL3 timeout="1500" interval="500"/>
                  <VERIFY_SUSPECT2 timeout="500"/>
                  <pbcast.NAKACK2 use_mcast_xmit="false"/>
                  <UNICAST3/>
                  <pbcast.STABLE/>
                  <raft.NO_DUPES/>
                  <pbcast.GMS join_timeout="500" print_local_addr="false"/>
                  <FRAG4/>
                  <raft.ELECTION/>
                  <raft.RAFT members="%s" raft_id="%s" log_dir="/data" log_use_fsync="true"/>
                  <raft.REDIRECT/>
                </config>
                """.formatted(self, hosts, String.join(",", servers), self);
    }
}
