package dev.orrery.play.build;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.teavm.extension.introspect.IntrospectClass;
import org.teavm.extension.introspect.IntrospectField;
import org.teavm.extension.introspect.IntrospectMember;
import org.teavm.extension.introspect.IntrospectMethod;
import org.teavm.extension.spi.reflection.ReflectionPolicy;

/** Keeps the fields, accessors and constructors of our records, which are used by reflection. */
public final class RecordReflection implements ReflectionPolicy {
    private static final int STATIC = 8;

    /** The packages whose records describe or judge a run. They are never in a message or a node's state, and would enlarge the download. */
    private static final List<String> WITHOUT_REFLECTION = List.of(
            "dev.orrery.scenarios.",
            "dev.orrery.sim.check.explain.",
            "dev.orrery.sim.check.transaction.dependency.",
            "dev.orrery.sim.check.unambiguous.",
            "dev.orrery.sim.exhibit.",
            "dev.orrery.sim.fault.",
            "dev.orrery.sim.request.");

    @Override
    public Collection<IntrospectMember> classAccessibleMembers(IntrospectClass<?> type) {
        if (!type.name().startsWith("dev.orrery.")
                || !type.isRecord()
                || WITHOUT_REFLECTION.stream().anyMatch(type.name()::startsWith)) {
            return List.of();
        }
        List<IntrospectMember> members = new ArrayList<>();
        for (IntrospectField field : type.declaredFields()) {
            if ((field.modifiers() & STATIC) == 0) {
                members.add(field);
            }
        }
        for (IntrospectMethod method : type.declaredMethods()) {
            boolean isAccessor = method.parameters().isEmpty() && type.declaredField(method.name()) != null;
            if (isAccessor || method.isConstructor()) {
                members.add(method);
            }
        }
        return members;
    }
}
