package dev.usher.payment.sandbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.base.CaseFormat;
import com.google.common.base.Splitter;
import com.google.common.reflect.TypeToken;
import com.google.gson.JsonObject;
import com.google.gson.annotations.SerializedName;
import com.stripe.model.EventDataClassLookup;
import com.stripe.model.ExpandableField;
import com.stripe.model.PaymentIntentCollection;
import com.stripe.model.PaymentIntentSearchResult;
import com.stripe.model.StripeError;
import com.stripe.param.common.EmptyParam;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Checks requests, answers and events against the classes of stripe-java, which Stripe generates
 * from its API's specification: names, types, and the values of enums in requests. Those classes do
 * not have the rules between parameters. Each check returns the faults that it finds.
 */
public final class StripeContract {
  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final Map<Class<?>, Map<String, Field>> FIELDS = new ConcurrentHashMap<>();

  /** The paths of the objects in a list. */
  private static final Set<String> LISTED = Set.of("list.data[]", "search_result.data[]");

  private StripeContract() {}

  /**
   * @param form the query of a GET, or the body of a POST
   */
  public static List<String> checkRequest(String method, String path, String form) {
    var params = paramsOf(method, path).orElse(null);
    if (params == null) {
      return List.of("no such endpoint: " + method + " " + path);
    }
    var faults = new ArrayList<String>();
    for (var pair : Splitter.on('&').omitEmptyStrings().split(form)) {
      var parts =
          Stream.of(pair.split("=", 2)).map(each -> URLDecoder.decode(each, UTF_8)).toList();
      var keys = Splitter.on('[').splitToList(parts.getFirst().replace("]", ""));
      if (!accepts(params, keys, parts.getLast())) {
        faults.add(params.getSimpleName() + " does not take " + String.join("=", parts));
      }
    }
    return faults;
  }

  /** Such as {@code PaymentIntentCaptureParams} for {@code /v1/payment_intents/ID/capture}. */
  private static Optional<Class<?>> paramsOf(String method, String path) {
    var segments = Splitter.on('/').splitToList(path.substring("/v1/".length()));
    boolean isGet = method.equals("GET");
    var action =
        switch (segments.size()) {
          case 1 -> segments.getFirst().endsWith("s") ? (isGet ? "list" : "create") : "retrieve";
          case 2 -> segments.getLast().equals("search") ? "search" : isGet ? "retrieve" : "update";
          default -> segments.getLast();
        };
    var name = segments.getFirst().replaceFirst("s$", "") + "_" + action + "_params";
    try {
      return Optional.of(
          Class.forName(
              "com.stripe.param." + CaseFormat.LOWER_UNDERSCORE.to(CaseFormat.UPPER_CAMEL, name)));
    } catch (ClassNotFoundException e) {
      return Optional.empty();
    }
  }

  private static boolean accepts(Type type, List<String> keys, String value) {
    var raw = TypeToken.of(type).getRawType();
    if (keys.isEmpty()) {
      return isValue(raw, value);
    }
    var rest = keys.subList(1, keys.size());
    if (raw == Map.class || raw == List.class) {
      return (raw == Map.class || keys.getFirst().matches("[0-9]*"))
          && accepts(lastArgument(type), rest, value);
    }
    return Optional.ofNullable(fieldsOf(raw).get(keys.getFirst())).stream()
        .flatMap(StripeContract::typesOf)
        .anyMatch(each -> accepts(each, rest, value));
  }

  /** A parameter with several types is an {@code Object}, and its builder has a setter for each. */
  private static Stream<Type> typesOf(Field field) {
    if (field.getType() != Object.class) {
      return Stream.of(field.getGenericType());
    }
    return Stream.of(field.getDeclaringClass().getDeclaredClasses())
        .filter(inner -> inner.getSimpleName().equals("Builder"))
        .flatMap(builder -> Stream.of(builder.getMethods()))
        .filter(setter -> setter.getName().equalsIgnoreCase("set" + field.getName()))
        .map(setter -> setter.getGenericParameterTypes()[0]);
  }

  private static boolean isValue(Class<?> type, String value) {
    if (type.isEnum()) {
      return type == EmptyParam.class ? value.isEmpty() : fieldsOf(type).containsKey(value);
    }
    return type == String.class
        || (type == Long.class && value.matches("-?[0-9]+"))
        || (type == Boolean.class && value.matches("true|false"));
  }

  /** An answer of the API, or an event. */
  public static List<String> checkJson(String body) {
    try {
      var json = MAPPER.readTree(body);
      var faults = new ArrayList<String>();
      if (json.has("error")) {
        check(json.get("error"), StripeError.class, "error", faults);
      } else {
        checkObject(json, faults);
      }
      return faults;
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** All lists have the same fields around their objects. */
  private static void checkObject(JsonNode json, List<String> faults) {
    var kind = json.path("object").asText();
    Class<?> type =
        switch (kind) {
          case "list" -> PaymentIntentCollection.class;
          case "search_result" -> PaymentIntentSearchResult.class;
          default -> EventDataClassLookup.classLookup.get(kind);
        };
    if (type == null) {
      faults.add("no such object: " + kind);
    } else {
      check(json, type, kind, faults);
    }
  }

  private static void check(JsonNode json, Type type, String path, List<String> faults) {
    if (json.isNull()) {
      return;
    }
    var raw = type instanceof Class<?> plain ? plain : TypeToken.of(type).getRawType();
    if (raw == JsonObject.class || LISTED.contains(path)) {
      checkObject(json, faults);
    } else if (raw == ExpandableField.class) {
      check(json, json.isTextual() ? String.class : lastArgument(type), path, faults);
    } else if ((raw == List.class && json.isArray()) || (raw == Map.class && json.isObject())) {
      json.forEach(item -> check(item, lastArgument(type), path + "[]", faults));
    } else if (raw.getPackageName().startsWith("com.stripe") && json.isObject()) {
      for (var property : json.properties()) {
        var field = fieldsOf(raw).get(property.getKey());
        if (field == null) {
          faults.add("no such field: " + path + "." + property.getKey());
        } else {
          check(
              property.getValue(), field.getGenericType(), path + "." + property.getKey(), faults);
        }
      }
    } else if (!(raw == String.class && json.isTextual())
        && !(raw == Long.class && json.isIntegralNumber())
        && !(raw == BigDecimal.class && json.isNumber())
        && !(raw == Boolean.class && json.isBoolean())) {
      faults.add(path + " is no " + raw.getSimpleName());
    }
  }

  private static Type lastArgument(Type type) {
    return List.of(((ParameterizedType) type).getActualTypeArguments()).getLast();
  }

  /** Or the constants of an enum, by their names in the API. */
  private static Map<String, Field> fieldsOf(Class<?> type) {
    return FIELDS.computeIfAbsent(
        type,
        any -> {
          var fields = new HashMap<String, Field>();
          for (var each = type;
              each != null && each.getName().startsWith("com.stripe");
              each = each.getSuperclass()) {
            for (var field : each.getDeclaredFields()) {
              var name = field.getAnnotation(SerializedName.class);
              if (name != null) {
                fields.put(name.value(), field);
              } else if (!Modifier.isStatic(field.getModifiers())
                  && !Modifier.isTransient(field.getModifiers())) {
                fields.put(
                    CaseFormat.LOWER_CAMEL.to(CaseFormat.LOWER_UNDERSCORE, field.getName()), field);
              }
            }
          }
          return fields;
        });
  }
}
