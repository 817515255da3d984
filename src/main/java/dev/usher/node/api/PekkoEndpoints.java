package dev.usher.node.api;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.Message;
import dev.usher.auth.Role;
import dev.usher.grpc.DrainControl;
import dev.usher.grpc.ExceptionMapper;
import dev.usher.grpc.RequestRouter;
import dev.usher.grpc.RpcRegistry;
import dev.usher.grpc.policy.ApiDescriptors;
import dev.usher.grpc.policy.MethodPolicy;
import grpc.reflection.v1alpha.reflection.ServerReflectionHandler;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.grpc.ProtobufSerializer;
import org.apache.pekko.grpc.javadsl.Metadata;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.japi.function.Function;
import org.apache.pekko.stream.javadsl.Source;
import scala.PartialFunction;
import scala.jdk.javaapi.FutureConverters;

/** Serves the registry's methods through the interfaces and handlers that Pekko gRPC generates. */
record PekkoEndpoints(
    RpcRegistry rpcs, DrainControl drainControl, ExceptionMapper errors, ActorSystem<?> system) {
  Map<String, RequestRouter.Handler> byServiceName() {
    var handlers = new HashMap<String, RequestRouter.Handler>();
    for (var description : MethodPolicy.SERVICES) {
      for (var service : description.descriptor().getServices()) {
        handlers.put(
            service.getFullName(),
            new UnaryFastPath(
                generatedHandler(service)::apply, salesMethods(service), errors, system));
      }
    }
    var reflection = new ReflectionGrpcService(drainControl);
    for (var name : List.of(ApiDescriptors.REFLECTION_V1, ApiDescriptors.REFLECTION_V1ALPHA)) {
      handlers.put(name, reflectionHandler(reflection, name));
    }
    return handlers;
  }

  /** Calls {@code XPowerApiHandlerFactory.create}. The factories share no interface. */
  @SuppressWarnings("unchecked")
  private Function<HttpRequest, CompletionStage<HttpResponse>> generatedHandler(
      ServiceDescriptor service) {
    var name = javaName(service);
    try {
      var api = Class.forName(name + "PowerApi");
      var create =
          Class.forName(name + "PowerApiHandlerFactory")
              .getMethod(
                  "create",
                  api,
                  org.apache.pekko.japi.Function.class,
                  ClassicActorSystemProvider.class);
      return (Function<HttpRequest, CompletionStage<HttpResponse>>)
          create.invoke(null, implement(api, service), errors, system);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("no generated handler for " + service.getFullName(), e);
    }
  }

  private Object implement(Class<?> api, ServiceDescriptor service) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (method.getDeclaringClass() == Object.class) {
            return method.invoke(service, arguments);
          }
          var request = (Message) arguments[0];
          var metadata = (Metadata) arguments[1];
          boolean isStream = method.getReturnType() == Source.class;
          var name = MethodPolicy.ofRequest(request, isStream).name();
          return isStream ? rpcs.open(name, request, metadata) : rpcs.call(name, request, metadata);
        };
    return Proxy.newProxyInstance(api.getClassLoader(), new Class<?>[] {api}, handler);
  }

  private Map<String, UnaryFastPath.FastMethod> salesMethods(ServiceDescriptor service) {
    var methods = new HashMap<String, UnaryFastPath.FastMethod>();
    for (var method : service.getMethods()) {
      var name = service.getFullName() + "/" + method.getName();
      var roles = MethodPolicy.find(name).orElseThrow().roles();
      boolean isOfASale =
          roles.isEmpty() || roles.contains(Role.CUSTOMER) || roles.contains(Role.SITE);
      if (isOfASale && !method.isServerStreaming()) {
        methods.put(
            "/" + name,
            new UnaryFastPath.FastMethod(
                serializer(service, method.getInputType()),
                serializer(service, method.getOutputType()),
                (request, metadata) -> rpcs.call(name, request, metadata)));
      }
    }
    return methods;
  }

  @SuppressWarnings("unchecked") // the field is generated for this type
  private static ProtobufSerializer<Message> serializer(
      ServiceDescriptor service, Descriptor type) {
    var name =
        type.getFile().getPackage().equals(service.getFile().getPackage())
            ? type.getName()
            : type.getFullName().replace('.', '_');
    try {
      return (ProtobufSerializer<Message>)
          Class.forName(javaName(service) + "$Serializers").getField(name + "Serializer").get(null);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("no generated serializer for " + type.getFullName(), e);
    }
  }

  private static String javaName(ServiceDescriptor service) {
    return service.getFile().getOptions().getJavaPackage() + "." + service.getName();
  }

  private RequestRouter.Handler reflectionHandler(ReflectionGrpcService reflection, String name) {
    var handler =
        ServerReflectionHandler.apply(
            reflection, name, classic -> PartialFunction.fromFunction(errors::trailers), system);
    return request ->
        FutureConverters.asJava(
                handler.apply((org.apache.pekko.http.scaladsl.model.HttpRequest) request))
            .thenApply(response -> response);
  }
}
