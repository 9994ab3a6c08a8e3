package io.coffer.deploy.packaging;

import io.coffer.common.io.FileSystem;
import io.coffer.common.io.RealFileSystem;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;

/**
 * Adds stack maps to the class files in a directory, which leaves their instructions as they are. The release build does this to picocli: the class
 * cache omits classes as old as its own, and verifying them would take a third of a short command.
 */
final class StackMaps {
    private static final int MAX_CLASS_BYTES = 1 << 20;

    private StackMaps() {}

    public static void main(String[] args) throws IOException {
        ClassFile files = ClassFile.of(ClassFile.StackMapsOption.GENERATE_STACK_MAPS);
        ClassTransform renewal = ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL)
                .andThen((type, part) -> type.with(
                        part instanceof ClassFileVersion ? ClassFileVersion.of(ClassFile.JAVA_8_VERSION, 0) : part));
        FileSystem directory = RealFileSystem.portable(args[0]);
        for (String name : directory.list("")) {
            if (name.endsWith(".class")) {
                directory.replace(
                        name, files.transformClass(files.parse(directory.readSmall(name, MAX_CLASS_BYTES)), renewal));
            }
        }
    }
}
