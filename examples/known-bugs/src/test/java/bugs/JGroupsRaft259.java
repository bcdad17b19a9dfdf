package bugs;

import dev.orrery.junit.SimulationTest;
import dev.orrery.junit.Trial;
import dev.orrery.programs.Program;
import dev.orrery.programs.ProgramClients;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.jgroups.JChannel;
import org.jgroups.raft.blocks.ReplicatedStateMachine;

/** jgroups-raft 259: If the coordinator crashes during an election, no leader is ever elected, although all servers are up. */
final class JGroupsRaft259 {
    @SimulationTest(seeds = 1, regressions = 9)
    void clusterElectsALeader(Trial trial) {
        trial.servers(3, Program.server((self, servers) -> serve(self, servers, 20)))
                .clients(3, Program.client(Client::new))
                .mix("write", 1)
                .rate(5)
                .latency(Duration.ofMillis(1), Duration.ofMillis(20))
                .faults("[{kill: {disk: keep, restart-after: 100ms..1s}, every: 200ms..1500ms}]")
                .run(Duration.ofSeconds(40));
    }

    static void serve(String self, List<String> servers, int resendMillis) throws Exception {
        String hosts = servers.stream().map(server -> server + "[7800]").collect(Collectors.joining(","));
        String stack = """
                <config xmlns="urn:org:jgroups">
                  <TCP bind_addr="%s" bind_port="7800" port_range="0" diag.enabled="false"/>
                  <TCPPING initial_hosts="%s" port_range="0"/>
                  <MERGE3 min_interval="500" max_interval="1500"/>
                  <FD_SOCK2/>
                  <FD_ALL3 timeout="1500" interval="500"/>
                  <VERIFY_SUSPECT2 timeout="100"/>
                  <pbcast.NAKACK2 use_mcast_xmit="false"/>
                  <UNICAST3/>
                  <pbcast.STABLE/>
                  <raft.NO_DUPES/>
                  <pbcast.GMS join_timeout="500" print_local_addr="false"/>
                  <FRAG4/>
                  <raft.ELECTION/>
                  <raft.RAFT members="%s" raft_id="%s" log_dir="/data" resend_interval="%d"
                             log_class="org.jgroups.protocols.raft.FileBasedLog"/>
                  <raft.REDIRECT/>
                </config>
                """.formatted(self, hosts, String.join(",", servers), self, resendMillis);
        JChannel channel = new JChannel(new ByteArrayInputStream(stack.getBytes(StandardCharsets.UTF_8)));
        ReplicatedStateMachine<String, String> map =
                new ReplicatedStateMachine<String, String>(channel.name(self)).timeout(2_000);
        channel.connect("store");
        try (ServerSocket server = new ServerSocket(7000)) {
            while (true) {
                Socket socket = server.accept();
                new Thread(() -> answer(socket, map)).start();
            }
        }
    }

    private static void answer(Socket socket, ReplicatedStateMachine<String, String> map) {
        try (socket;
                BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream()));
                PrintWriter out = new PrintWriter(socket.getOutputStream(), true)) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                map.put(line, line);
                out.println("ok");
            }
        } catch (Exception broken) {
            System.out.println("not written: " + broken);
        }
    }

    /** A client that stays with one server. */
    static final class Client implements ProgramClients.Calls {
        private final BufferedReader in;
        private final PrintWriter out;

        Client(List<String> servers) throws IOException {
            int own = Integer.parseInt(System.getenv("HOSTNAME").substring(1)) % servers.size();
            Socket socket = new Socket(servers.get(own), 7000);
            in = new BufferedReader(new InputStreamReader(socket.getInputStream()));
            out = new PrintWriter(socket.getOutputStream(), true);
        }

        @Override
        public Object call(String f, Object key, Object value) throws IOException {
            out.println(value);
            if (in.readLine() == null) {
                throw new EOFException();
            }
            return null;
        }
    }
}
