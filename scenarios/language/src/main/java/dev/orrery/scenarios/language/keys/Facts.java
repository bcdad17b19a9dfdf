package dev.orrery.scenarios.language.keys;

import dev.orrery.scenarios.language.form.Fact;
import dev.orrery.scenarios.study.StudyProvider;
import dev.orrery.sim.cpu.CpuConfig;
import dev.orrery.sim.fault.Heal;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.system.SystemProvider;
import dev.orrery.sim.workload.WorkloadProvider;
import java.util.Collection;

/** Context that the values of some keys provide for others. */
public final class Facts {
    /** The systems, workloads and checks that the scenario may name. */
    static final Fact<Catalog> CATALOG = new Fact<>("catalog");

    /** The system that runs on the servers. */
    public static final Fact<SystemProvider> SYSTEM = new Fact<>("system");

    /** The values of the system's options. */
    static final Fact<Options> SYSTEM_OPTIONS = new Fact<>("options of the system");

    /** The names of the initial servers. */
    public static final Fact<Collection<String>> SERVERS = new Fact<>("servers");

    /** The names of the servers added by the faults read so far. */
    static final Fact<Collection<String>> ADDED_SERVERS = new Fact<>("added servers");

    /** The names of the services that faults can target. */
    public static final Fact<Collection<String>> SERVICES = new Fact<>("services");

    /** The zones of the servers. */
    public static final Fact<Collection<String>> ZONES = new Fact<>("zones");

    /** The zones of the servers that faults add. */
    static final Fact<Collection<String>> ADDED_ZONES = new Fact<>("zones of added servers");

    /** The data files that the scenario may refer to. */
    public static final Fact<FileForm.Source> FILES = new Fact<>("data files");

    /** The zones of the clients. */
    static final Fact<Collection<String>> CLIENT_ZONES = new Fact<>("zones of clients");

    /** The workload. */
    static final Fact<WorkloadProvider> WORKLOAD = new Fact<>("workload");

    /** The study. */
    static final Fact<StudyProvider> STUDY = new Fact<>("study");

    /** The number of clients. */
    public static final Fact<Integer> CLIENTS = new Fact<>("clients");

    /** The seed that the scenario specifies. */
    static final Fact<Seed> SEED = new Fact<>("seed");

    /** The end of the run in virtual nanoseconds. */
    public static final Fact<Long> END = new Fact<>("end");

    /** The capacity of servers. */
    static final Fact<CpuConfig> CPU = new Fact<>("cpu");

    /** The end of the faults. */
    static final Fact<Heal> HEAL = new Fact<>("heal");

    /** The names of the checks that run if the scenario names none. */
    static final Fact<Collection<String>> DEFAULT_CHECKS = new Fact<>("default checks");

    /** The names of the checks that the scenario may name. */
    static final Fact<Collection<String>> CHECKS = new Fact<>("checks");

    private Facts() {}
}
