package products;

import dev.orrery.junit.SimulationTest;
import dev.orrery.junit.Trial;
import dev.orrery.programs.Program;
import dev.orrery.programs.ProgramClients;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.sim.check.model.SetModel;
import dev.orrery.sim.system.Invocation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import kafka.tools.StorageTool;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;

/** Apache Kafka: three brokers with KRaft, producers and consumers. */
final class Kafka {
    @SimulationTest(seeds = 3)
    void survivesRandomFaults(Trial trial) {
        run(trial);
    }

    static RunResult run(Trial trial) {
        return trial.servers(3, Program.server(Kafka::serve))
                .clients(2, Program.client(Client::new))
                .workload(
                        (client, ordinal, random) -> ordinal % 4 == 3
                                ? new Invocation("read", null, null)
                                : new Invocation("add", null, client + 10 * ordinal),
                        new SetModel())
                .rate(10)
                .faults(
                        "[{kill: {disk: lose-unsynced, restart-after: 1s}, at: 4s}, {partition: {}, at: 6s, for: 1s}, {pause: {}, at: 8s, for: 500ms}]")
                .run(Duration.ofSeconds(12))
                .result();
    }

    static void serve(String self, List<String> servers) throws Exception {
        String voters = servers.stream()
                .map(server -> server.substring(1) + "@" + server + ":9093")
                .collect(Collectors.joining(","));
        Files.writeString(Path.of("server.properties"), """
                process.roles=broker,controller
                node.id=%s
                controller.quorum.voters=%s
                listeners=PLAINTEXT://%s:9092,CONTROLLER://%s:9093
                controller.listener.names=CONTROLLER
                log.dirs=/data
                default.replication.factor=3
                min.insync.replicas=2
                broker.session.timeout.ms=3000
                broker.heartbeat.interval.ms=500
                offsets.topic.num.partitions=1
                transaction.state.log.num.partitions=1
                """.formatted(self.substring(1), voters, self, self));
        if (!Files.exists(Path.of("/data/meta.properties"))) {
            String[] format = {"format", "-t", "MkU3OEVBNTcwNTJENDM2Qg", "-c", "server.properties"};
            StorageTool.execute(format, System.out);
        }
        kafka.Kafka.main(new String[] {"server.properties"});
    }

    static final class Client implements ProgramClients.Calls {
        private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
        private final KafkaProducer<Long, Long> producer;
        private final KafkaConsumer<Long, Long> consumer;

        Client(List<String> servers) throws Exception {
            Map<String, Object> settings = Map.of(
                    "bootstrap.servers", String.join(":9092,", servers) + ":9092",
                    "request.timeout.ms", 1_000,
                    "delivery.timeout.ms", 3_000,
                    "max.block.ms", 4_000,
                    "default.api.timeout.ms", 4_000,
                    "auto.offset.reset", "earliest");
            try (Admin admin = Admin.create(settings)) {
                admin.createTopics(List.of(new NewTopic("orders", 1, (short) 3)))
                        .all()
                        .get();
            } catch (ExecutionException failed) {
                if (!(failed.getCause() instanceof TopicExistsException)) {
                    throw failed;
                }
            }
            producer = new KafkaProducer<>(settings, new LongSerializer(), new LongSerializer());
            consumer = new KafkaConsumer<>(settings, new LongDeserializer(), new LongDeserializer());
            consumer.assign(List.of(ORDERS));
        }

        @Override
        public Object call(String f, Object key, Object value) throws Exception {
            if (f.equals("add")) {
                producer.send(new ProducerRecord<>("orders", (Long) value)).get();
                return null;
            }
            long end = consumer.endOffsets(List.of(ORDERS)).get(ORDERS);
            consumer.seekToBeginning(List.of(ORDERS));
            List<Long> all = new ArrayList<>();
            while (consumer.position(ORDERS) < end) {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> all.add(record.value()));
            }
            return all;
        }
    }
}
