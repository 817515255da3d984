package dev.usher.app.chat;

import static dev.usher.environment.Waiting.await;

import com.google.protobuf.Empty;
import dev.usher.api.chatbot.v1.ChatbotService;
import dev.usher.api.chatbot.v1.ChatbotServiceGrpc;
import dev.usher.api.chatbot.v1.Intent;
import dev.usher.api.chatbot.v1.ListIntentsRequest;
import dev.usher.api.chatbot.v1.ListIntentsResponse;
import dev.usher.api.chatbot.v1.ResetConversationRequest;
import dev.usher.api.chatbot.v1.SendMessageRequest;
import dev.usher.api.chatbot.v1.SendMessageResponse;
import dev.usher.api.chatbot.v1.Slot;
import dev.usher.api.chatbot.v1.SuggestedAction;
import dev.usher.app.Paginator;
import dev.usher.app.account.BookingAccess;
import dev.usher.app.account.BuyerLimits;
import dev.usher.app.booking.BuyerRules;
import dev.usher.auth.AuthActorMessages.Principal;
import dev.usher.auth.Role;
import dev.usher.booking.ResourceIds;
import dev.usher.chat.ChatClient;
import dev.usher.chat.conversation.DialogueReply;
import dev.usher.chat.conversation.Press;
import dev.usher.chat.understanding.PromoCodeMention;
import dev.usher.error.ErrorReason;
import dev.usher.error.ViolationCode;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.RequestIds;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.RpcRegistry;
import dev.usher.grpc.Violations;
import dev.usher.grpc.limit.CallLimiter;
import dev.usher.seats.UserBookingsQuery;
import dev.usher.seats.promo.PromoCodeRules;
import java.util.HexFormat;
import java.util.IllformedLocaleException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;

/** The booking assistant. */
public final class ChatbotGrpcService {
  private static final int MAX_TEXT_LENGTH = 1000;
  private static final int MAX_CONVERSATION_ID_LENGTH = 64;
  private static final int MAX_TOKEN_LENGTH = 64;

  /** RFC 5646, 4.4.1. */
  private static final int MAX_LANGUAGE_CODE_LENGTH = 35;

  private static final Paginator INTENT_PAGES = new Paginator("ListIntents", 50, 200);

  private final ChatClient chats;
  private final UnaryOperator<String> conversationIdFactory;
  private final CallLimiter limits;
  private final BuyerLimits buyers;
  private final BuyerRules rules;

  public ChatbotGrpcService(
      ChatClient chats,
      UnaryOperator<String> conversationIdFactory,
      CallLimiter limits,
      BuyerLimits buyers,
      BuyerRules rules) {
    this.chats = chats;
    this.conversationIdFactory = conversationIdFactory;
    this.limits = limits;
    this.buyers = buyers;
    this.rules = rules;
  }

  public void register(RpcRegistry rpcs) {
    rpcs.unary(ChatbotServiceGrpc.getSendMessageMethod(), this::sendMessage);
    rpcs.unary(ChatbotServiceGrpc.getResetConversationMethod(), this::resetConversation);
    rpcs.unary(ChatbotServiceGrpc.getListIntentsMethod(), this::listIntents);
  }

  private SendMessageResponse sendMessage(SendMessageRequest in, CallContext call) {
    var user = sender(call);
    var text = call.fields().required("text", in.getText(), MAX_TEXT_LENGTH);
    var requestId = call.requestId();
    var conversation =
        in.getConversation().isEmpty()
            ? conversationIdFactory.apply(
                conversationSeed(
                    call.caller().isPresent() ? user.userId() : call.client().network(), requestId))
            : parseConversation(in.getConversation(), call.fields());
    var paymentMethod =
        in.getPaymentMethod().isEmpty()
            ? ""
            : ResourceNames.parsePaymentMethod(
                in.getPaymentMethod(), "payment_method", call.fields());
    var token =
        call.fields().limited("confirmation_token", in.getConfirmationToken(), MAX_TOKEN_LENGTH);
    var event =
        in.getEvent().isEmpty()
            ? ""
            : ResourceNames.parse(in.getEvent(), "events", "event", call.fields());
    var booking = ResourceNames.match(in.getBooking(), "events", "bookings");
    if (booking.isEmpty() && !in.getBooking().isEmpty()) {
      call.fields().add("booking", "must be events/{event}/bookings/{booking}");
    }
    if (in.getConfirmed() && token.isEmpty()) {
      call.fields()
          .add("confirmation_token", "is required when confirmed is true", ViolationCode.REQUIRED);
    }
    var given =
        call.fields().limited("promo_code", in.getPromoCode(), PromoCodeRules.MAX_SPELLING_LENGTH);
    var language = languageCode(in.getLanguageCode(), call.fields());
    call.check();
    if (call.caller().isEmpty()) {
      require(limits.countVisitorMessage(call.client()));
    } else {
      // A new guest costs nothing, so its conversations count for its network.
      require(
          limits.countConversation(
              conversation,
              call.client(),
              call.isGuest() && !call.isSiteBuyer() ? call.client().network() : user.userId()));
    }
    var code =
        PromoCodeMention.in(text)
            .filter(mention -> Press.parse(text).isEmpty())
            .map(PromoCodeMention::code)
            .orElse(given);
    var byAddress = byAddress(user, call);
    IntFunction<ChatClient.Turn> turn =
        guestSeats ->
            new ChatClient.Turn(
                user,
                conversation,
                text,
                paymentMethod,
                token,
                requestId,
                language,
                in.getInPage(),
                in.getInTerminal(),
                in.getConfirmed(),
                booking.map(ids -> ids.get(0)).orElse(event),
                booking.map(ids -> ids.get(1)).orElse(""),
                in.getEventIsNew(),
                code,
                buyers.bind(call) ? allowance(guestSeats, call) : null,
                byAddress);
    rules.admitCode(code, call);
    var reply = await(chats.send(turn.apply(0), call.timeout()));
    if (buyers.bind(call) && seatsWanted(reply) > 0) {
      reply = sendWithSeats(turn, seatsWanted(reply), call);
    }
    countOrder(reply, call);
    return ChatMessages.response(conversation, reply)
        .setNeedsSession(call.caller().isEmpty() && seatsWanted(reply) > 0)
        .build();
  }

  /** The bookings that ListBookings has for the caller besides the caller's own. */
  private List<ChatClient.ReachedBooking> byAddress(Principal user, CallContext call) {
    var newest = UserBookingsQuery.newest(user.userId(), ChatClient.MAX_BOOKINGS);
    return rules.access().ofGuests(newest, call).stream()
        .map(BookingAccess.UserBooking::booking)
        .map(each ->
            new ChatClient.ReachedBooking(each.getEventId(), each.getBookingId(), each.getUserId()))
        .toList();
  }

  private Principal sender(CallContext call) {
    if (call.caller().isPresent() && !call.has(Role.CUSTOMER)) {
      throw ApiErrors.of(
          ErrorReason.ROLE_REQUIRED,
          "This method requires the role CUSTOMER.",
          Map.of("method", ChatMessages.SEND_MESSAGE, "roles", Role.CUSTOMER.name()));
    }
    return call.caller().orElse(ChatClient.Turn.VISITOR);
  }

  /**
   * Repeats a guest's turn once its seats are counted. As in CreateHold, refused seats cost
   * nothing.
   */
  private ChatClient.Reply sendWithSeats(
      IntFunction<ChatClient.Turn> turn, int seats, CallContext call) {
    buyers.countSeats(call, seats);
    var reply = await(chats.send(turn.apply(seats), call.timeout()));
    var use = reply.seatUse();
    if (use != null && use.held() == 0) {
      buyers.seatsRefused(call, seats);
    }
    return reply;
  }

  private ChatClient.GuestAllowance allowance(int seats, CallContext call) {
    var guests = limits.guests();
    long cardWaitMs =
        guests
            .checkCards(call.client(), "")
            .map(refusal -> refusal.retryAfter().toMillis() + 1)
            .orElse(0L);
    return new ChatClient.GuestAllowance(guests.sharePercent(), seats, !call.isGuest(), cardWaitMs);
  }

  private void countOrder(ChatClient.Reply reply, CallContext call) {
    var use = reply.seatUse();
    if (use != null && use.orderId() != null) {
      var bookingId = ResourceIds.bookingId(call.userId(), use.orderId());
      if (use.declined()) {
        buyers.countCard(call, bookingId);
      } else if (use.paid() > 0) {
        limits.guests().orderPaid(call.client(), bookingId, use.paid(), true);
      } else {
        buyers.countUnfinished(call, bookingId);
      }
    }
  }

  private static int seatsWanted(ChatClient.Reply reply) {
    var use = reply.seatUse();
    return use == null ? 0 : use.wanted();
  }

  private static void require(Optional<CallLimiter.Refusal> refusal) {
    if (refusal.isPresent()) {
      throw ApiErrors.rateLimited(refusal.get());
    }
  }

  /** Any well-formed code is valid; the assistant ignores languages that it does not speak. */
  private static String languageCode(String code, Violations violations) {
    try {
      if (!code.isEmpty()) {
        new Locale.Builder().setLanguageTag(code);
      }
    } catch (IllformedLocaleException e) {
      violations.add("language_code", "must be a BCP 47 code such as de or de-AT");
    }
    return violations.limited("language_code", code, MAX_LANGUAGE_CODE_LENGTH);
  }

  private static String parseConversation(String name, Violations violations) {
    var id = ResourceNames.parse(name, "conversations", "conversation", violations);
    if (id.length() > MAX_CONVERSATION_ID_LENGTH) {
      violations.add(
          "conversation",
          "must have an id of at most " + MAX_CONVERSATION_ID_LENGTH + " characters");
    }
    return id;
  }

  private Empty resetConversation(ResetConversationRequest in, CallContext call) {
    var conversation = parseConversation(in.getConversation(), call.fields());
    call.check();
    var found = await(chats.reset(call.userId(), conversation, call.timeout()));
    if (!found) {
      throw ApiErrors.notFound(in.getConversation());
    }
    return Empty.getDefaultInstance();
  }

  /** Repeating the first message continues the same conversation (AIP-155). */
  private static String conversationSeed(String userId, String requestId) {
    var digest = RequestIds.sha256("conversation", userId, requestId);
    return "c" + HexFormat.of().formatHex(digest, 0, 16);
  }

  private ListIntentsResponse listIntents(ListIntentsRequest in, CallContext call) {
    var window = INTENT_PAGES.window(in.getPageSize(), in.getPageToken(), call.fields());
    var language = languageCode(in.getLanguageCode(), call.fields());
    call.check();
    var page =
        INTENT_PAGES.pageOfFixedList(chats.intents(language), window, ChatClient.Intent::name);
    var response = ListIntentsResponse.newBuilder().setNextPageToken(page.nextToken());
    for (var intent : page.items()) {
      response.addIntents(
          Intent.newBuilder()
              .setName(intent.name())
              .setDescription(intent.description())
              .addAllExamples(intent.examples()));
    }
    return response.build();
  }

  /** Converts replies of the assistant to messages of the public API. */
  private static final class ChatMessages {
    private static final String SEND_MESSAGE = ChatbotService.name + "/SendMessage";

    private ChatMessages() {}

    static SendMessageResponse.Builder response(String conversationId, ChatClient.Reply reply) {
      var conversation = ResourceNames.conversation(conversationId);
      var message =
          SendMessageResponse.newBuilder()
              .setConversation(conversation)
              .setText(reply.text())
              .setIntent(reply.intent())
              .setConfidence(reply.confidence())
              .addAllMissingSlots(reply.missingSlots())
              .setTemplateId(reply.templateId())
              .setBooking(reply.bookingName())
              .setConfirmationToken(reply.confirmationToken())
              .setModel(reply.model())
              .addAllReasons(reply.reasons())
              .setLanguageCode(reply.language());
      for (var slot : reply.slots()) {
        message.addSlots(
            Slot.newBuilder()
                .setName(slot.name())
                .setValue(slot.value())
                .setBegin(slot.begin())
                .setEnd(slot.end()));
      }
      for (var line : reply.orderLines()) {
        message
            .addOrderLinesBuilder()
            .setName(line.name())
            .setValue(line.value())
            .setLabel(line.label())
            .setText(line.text());
      }
      for (var suggestion : reply.suggestions()) {
        message.addSuggestedActions(action(conversation, reply, suggestion));
      }
      return message;
    }

    /** Every action but a link names a method; the default is SendMessage. */
    private static SuggestedAction action(
        String conversation, ChatClient.Reply reply, DialogueReply.SuggestedAction suggestion) {
      var action =
          SuggestedAction.newBuilder()
              .setLabel(suggestion.label())
              .setText(suggestion.text())
              .setCoded(suggestion.isPress());
      if (suggestion.page() != null) {
        return action.setPage(suggestion.page()).build();
      }
      if (suggestion.confirms()) {
        action.setConfirmationToken(reply.confirmationToken()).putArguments("confirmed", "true");
      }
      if (!suggestion.rpc().isEmpty()) {
        return action.setRpc(suggestion.rpc()).putAllArguments(suggestion.arguments()).build();
      }
      action
          .setRpc(SEND_MESSAGE)
          .putArguments("conversation", conversation)
          .putArguments("text", suggestion.text());
      if (!reply.confirmationToken().isEmpty()) {
        action.putArguments("confirmation_token", reply.confirmationToken());
      }
      return action.build();
    }
  }
}
