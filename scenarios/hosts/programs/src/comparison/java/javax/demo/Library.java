package javax.demo;

/** Stands for a library outside of the JDK whose package begins with javax, such as javax.cache. */
public final class Library {
    public static int uses;

    private Library() {}
}
