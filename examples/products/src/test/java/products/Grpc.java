package products;

import dev.orrery.junit.SimulationTest;
import dev.orrery.junit.Trial;
import dev.orrery.programs.Program;
import dev.orrery.programs.ProgramClients;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.sim.check.model.EchoModel;
import dev.orrery.sim.system.Invocation;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.MethodDescriptor;
import io.grpc.ServerBuilder;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** gRPC: a server and its clients, on Netty. */
final class Grpc {
    private static final MethodDescriptor.Marshaller<String> TEXT = new MethodDescriptor.Marshaller<>() {
        @Override
        public InputStream stream(String text) {
            return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public String parse(InputStream in) {
            try {
                return new String(in.readAllBytes(), StandardCharsets.UTF_8);
            } catch (IOException broken) {
                throw new UncheckedIOException(broken);
            }
        }
    };

    private static final MethodDescriptor<String, String> ECHO = MethodDescriptor.newBuilder(TEXT, TEXT)
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName("echo/Echo")
            .build();

    @SimulationTest(seeds = 3)
    void survivesRandomFaults(Trial trial) {
        run(trial);
    }

    static RunResult run(Trial trial) {
        return trial.servers(1, Program.server((self, all) -> serve()))
                .clients(3, Program.client(Client::new))
                .workload(
                        (client, ordinal, random) -> new Invocation("echo", null, client + "-" + ordinal),
                        new EchoModel())
                .faults(
                        "[{kill: {restart-after: 500ms}, at: 2s}, {partition: {target: {nodes: [c1]}}, at: 3s, for: 1s}, {pause: {}, at: 5s, for: 500ms}]")
                .run(Duration.ofSeconds(7))
                .result();
    }

    static void serve() throws Exception {
        ServerServiceDefinition service = ServerServiceDefinition.builder("echo")
                .addMethod(ECHO, ServerCalls.<String, String>asyncUnaryCall((request, answer) -> {
                    answer.onNext(request);
                    answer.onCompleted();
                }))
                .build();
        ServerBuilder.forPort(50_051).addService(service).build().start().awaitTermination();
    }

    static final class Client implements ProgramClients.Calls {
        private final ManagedChannel channel;

        Client(List<String> servers) {
            channel = ManagedChannelBuilder.forAddress(servers.get(0), 50_051)
                    .usePlaintext()
                    .build();
        }

        @Override
        public Object call(String f, Object key, Object value) {
            return ClientCalls.blockingUnaryCall(
                    channel, ECHO, CallOptions.DEFAULT.withDeadlineAfter(2, TimeUnit.SECONDS), (String) value);
        }
    }
}
