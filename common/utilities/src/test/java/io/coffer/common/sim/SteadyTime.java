package io.coffer.common.sim;

import io.netty.util.ResourceLeakDetector;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/**
 * Runs each test of a class in a {@link Simulation} without random pauses, so that simulated durations are exact. Computing takes no time.
 *
 * <p>The test's last parameter is the simulation. All of the project's classes are loaded a second time, with simulated waits, and the test
 * runs on a new instance of its class. Other parameters must therefore have types of the JDK, and {@code @BeforeEach} has no effect.
 */
public final class SteadyTime implements InvocationInterceptor, ParameterResolver {
    private static final class Loaded {
        private static final ClassLoader CLASSES = new InterleavingLoader("io.coffer", "io.coffer");
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Simulation.class;
    }

    @Override
    public @Nullable Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return null;
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> test, ExtensionContext context)
            throws Throwable {
        interceptTestMethod(invocation, test, context);
    }

    @Override
    public void interceptTestMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> test, ExtensionContext context)
            throws Throwable {
        invocation.skip();
        call(test.getExecutable(), test.getArguments().toArray());
    }

    /** Calls a method as if it were such a test, and returns its result. The last argument is replaced by the simulation. */
    public static Object call(Method method, Object... arguments) throws Throwable {
        // A stack trace for each use of a buffer would take most of the time of a run that moves gigabytes.
        ResourceLeakDetector.Level before = ResourceLeakDetector.getLevel();
        ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.SIMPLE);
        try {
            return Loaded.CLASSES
                    .loadClass(SteadyTime.class.getName())
                    .getMethod("run", Method.class, Object[].class)
                    .invoke(null, method, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        } finally {
            ResourceLeakDetector.setLevel(before);
        }
    }

    /** Is called on the second copy of this class. */
    public static Object run(Method original, Object[] arguments) throws Throwable {
        Class<?> type = Class.forName(original.getDeclaringClass().getName());
        Class<?>[] parameters = original.getParameterTypes();
        parameters[parameters.length - 1] = Simulation.class;
        Method test = type.getDeclaredMethod(original.getName(), parameters);
        Constructor<?> constructor = type.getDeclaredConstructor();
        test.setAccessible(true);
        constructor.setAccessible(true);
        AtomicReference<Throwable> failure = new AtomicReference<>();
        AtomicReference<Object> result = new AtomicReference<>();
        new Simulation(1).run(simulation -> {
            arguments[arguments.length - 1] = simulation;
            try {
                result.set(test.invoke(constructor.newInstance(), arguments));
            } catch (ReflectiveOperationException e) {
                failure.set(e.getCause() == null ? e : e.getCause());
            }
        });
        if (failure.get() != null) {
            throw failure.get();
        }
        return result.get();
    }
}
