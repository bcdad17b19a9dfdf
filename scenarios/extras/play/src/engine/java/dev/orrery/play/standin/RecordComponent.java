package dev.orrery.play.standin;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;

/** Stands for {@link java.lang.reflect.RecordComponent}: a record's fields are its components, in the same order. */
public final class RecordComponent {
    private final Field field;

    private RecordComponent(Field field) {
        this.field = field;
    }

    /** See {@link Class#getRecordComponents}. */
    public static RecordComponent[] getRecordComponents(Class<?> type) {
        List<RecordComponent> components = new ArrayList<>();
        for (Field field : type.getDeclaredFields()) {
            if (!Modifier.isStatic(field.getModifiers())) {
                components.add(new RecordComponent(field));
            }
        }
        return components.toArray(new RecordComponent[0]);
    }

    public String getName() {
        return field.getName();
    }

    public Class<?> getType() {
        return field.getType();
    }

    public Method getAccessor() {
        try {
            return field.getDeclaringClass().getDeclaredMethod(field.getName());
        } catch (NoSuchMethodException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
