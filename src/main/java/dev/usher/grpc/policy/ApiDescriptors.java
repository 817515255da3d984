package dev.usher.grpc.policy;

import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import grpc.reflection.v1alpha.reflection.ServerReflection;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.pekko.grpc.ServiceDescription;

/** All services of the client port: those with policies, and both versions of reflection. */
public final class ApiDescriptors {
  public static final String REFLECTION_V1 = "grpc.reflection.v1.ServerReflection";
  public static final String REFLECTION_V1ALPHA = "grpc.reflection.v1alpha.ServerReflection";

  /** The only methods without a policy, and the only ones that take a stream of requests. */
  public static final Set<String> REFLECTION_METHODS =
      Set.of(REFLECTION_V1 + "/ServerReflectionInfo", REFLECTION_V1ALPHA + "/ServerReflectionInfo");

  public static final List<ServiceDescriptor> SERVICES =
      Stream.concat(
              Stream.of(ServerReflection.descriptor(), reflectionV1()),
              MethodPolicy.SERVICES.stream().map(ServiceDescription::descriptor))
          .flatMap(file -> file.getServices().stream())
          .toList();

  private ApiDescriptors() {}

  /** Pekko has only v1alpha. Version 1 has the same messages in another package. */
  private static FileDescriptor reflectionV1() {
    var file = ServerReflection.descriptor().toProto().toBuilder();
    UnaryOperator<String> rename = name -> name.replace("v1alpha", "v1");
    file.setName(rename.apply(file.getName())).setPackage(rename.apply(file.getPackage()));
    file.getMessageTypeBuilderList().stream()
        .flatMap(message -> message.getFieldBuilderList().stream())
        .filter(field -> field.hasTypeName())
        .forEach(field -> field.setTypeName(rename.apply(field.getTypeName())));
    var method = file.getServiceBuilder(0).getMethodBuilder(0);
    method.setInputType(rename.apply(method.getInputType()));
    method.setOutputType(rename.apply(method.getOutputType()));
    try {
      return FileDescriptor.buildFrom(file.build(), new FileDescriptor[0]);
    } catch (DescriptorValidationException e) {
      throw new IllegalStateException("cannot describe " + REFLECTION_V1, e);
    }
  }
}
