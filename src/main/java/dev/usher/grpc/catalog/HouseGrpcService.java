package dev.usher.grpc.catalog;

import com.google.protobuf.ByteString;
import dev.usher.api.house.v1.GetHouseRequest;
import dev.usher.api.house.v1.House;
import dev.usher.api.house.v1.HouseServicePowerApi;
import dev.usher.api.house.v1.ListHouseTextsRequest;
import dev.usher.api.house.v1.ListTranslationsRequest;
import dev.usher.api.house.v1.SetHouseLogoRequest;
import dev.usher.api.house.v1.SetTranslationsRequest;
import dev.usher.api.house.v1.Translations;
import dev.usher.api.house.v1.UpdateHouseRequest;
import dev.usher.auth.Role;
import dev.usher.directory.AccountDirectoryClient;
import dev.usher.directory.AccountDirectoryView;
import dev.usher.directory.HouseSettings;
import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.directory.proto.HouseLogo;
import dev.usher.directory.proto.HouseRecord;
import dev.usher.directory.proto.UpdateHouse;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallAuthorizer;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.RequestIds;
import dev.usher.grpc.Violations;
import dev.usher.raft.Bytes;
import dev.usher.replica.statemachine.StateDigest;
import dev.usher.seats.SeatGroups;
import dev.usher.upload.picture.PictureUse;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.grpc.javadsl.Metadata;

/** The settings of the house, and its logo. */
public final class HouseGrpcService implements HouseServicePowerApi {
  /** They decide where mailed links lead, and who gets the mails that bounce. */
  private static final Set<String> OPERATOR_SETTINGS = Set.of("shop_uri", "mail_sender");

  private final CallAuthorizer authorizer;
  private final AccountDirectoryClient directory;
  private final RequestIds requestIds;
  private final ZoneId clusterZone;
  private final UploadCalls uploads;
  private final TranslationRpcHandler translations;

  public HouseGrpcService(
      CallAuthorizer authorizer,
      AccountDirectoryClient directory,
      RequestIds requestIds,
      ZoneId clusterZone,
      UploadCalls uploads,
      TranslationRpcHandler translations) {
    this.authorizer = authorizer;
    this.directory = directory;
    this.requestIds = requestIds;
    this.clusterZone = clusterZone;
    this.uploads = uploads;
    this.translations = translations;
  }

  @Override
  public CompletionStage<House> getHouse(GetHouseRequest in, Metadata metadata) {
    return authorizer.unary(
        in,
        metadata,
        call ->
            (in.getAllowStale() ? directory.house() : read(call))
                .thenApply(house -> HouseMapper.toProto(house, clusterZone, in.getOmitTexts())));
  }

  private CompletionStage<HouseSettings> read(CallContext call) {
    return directory.read(AccountDirectoryView::house, call.timeout());
  }

  @Override
  public CompletionStage<House> updateHouse(UpdateHouseRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> update(in, call));
  }

  private CompletionStage<House> update(UpdateHouseRequest in, CallContext call) {
    var violations = new Violations();
    var house = in.getHouse();
    boolean isOnlyLogo =
        in.hasLogoContent()
            && in.getUpdateMask().getPathsCount() == 0
            && house.toBuilder().clearEtag().build().equals(House.getDefaultInstance());
    var paths =
        isOnlyLogo ? List.<String>of() : HouseMapper.paths(in.getUpdateMask(), house, violations);
    var update =
        UpdateHouse.newBuilder()
            .addAllFields(paths)
            .setValues(HouseMapper.parse(house, paths, violations))
            .setVersion(Etags.parse("house.etag", house.getEtag(), violations));
    UploadCalls.checkPicture("logo_content", in.getLogoContent(), PictureUse.LOGO, violations);
    var requestId = requestIds.orRandom(in.getRequestId(), violations);
    violations.check();
    return withinRole(update, call)
        .thenCompose(
            allowed ->
                in.hasLogoContent()
                    ? withLogo(allowed, "logo_content", in.getLogoContent())
                    : CompletableFuture.completedStage(allowed.build()))
        .thenCompose(command -> propose("UpdateHouse", requestId, command, call));
  }

  /**
   * Others may send an operator's setting unchanged. It is then left out of the update, which so
   * cannot undo what an operator changes meanwhile.
   */
  private CompletionStage<UpdateHouse.Builder> withinRole(
      UpdateHouse.Builder update, CallContext call) {
    var fields = List.copyOf(update.getFieldsList());
    if (call.has(Role.OPERATOR) || fields.stream().noneMatch(OPERATOR_SETTINGS::contains)) {
      return CompletableFuture.completedStage(update);
    }
    return read(call)
        .thenApply(
            house -> {
              update.clearFields();
              for (var name : fields) {
                var field = HouseRecord.getDescriptor().findFieldByName(name);
                if (!OPERATOR_SETTINGS.contains(name)) {
                  update.addFields(name);
                } else if (!update
                    .getValues()
                    .getField(field)
                    .equals(house.current().getField(field))) {
                  throw ApiErrors.of(
                      ErrorReason.ROLE_REQUIRED,
                      "Changing " + name + " requires the role OPERATOR. Nothing was changed.",
                      Map.of("roles", Role.OPERATOR.name()));
                }
              }
              return update;
            });
  }

  @Override
  public CompletionStage<House> setHouseLogo(SetHouseLogoRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> setLogo(in, call));
  }

  private CompletionStage<House> setLogo(SetHouseLogoRequest in, CallContext call) {
    var violations = new Violations();
    UploadCalls.checkPicture("content", in.getContent(), PictureUse.LOGO, violations);
    var update = UpdateHouse.newBuilder().setVersion(Etags.parse("etag", in.getEtag(), violations));
    var requestId = requestIds.orRandom(in.getRequestId(), violations);
    violations.check();
    return withLogo(update, "content", in.getContent())
        .thenCompose(command -> propose("SetHouseLogo", requestId, command, call));
  }

  private CompletionStage<UpdateHouse> withLogo(
      UpdateHouse.Builder update, String field, ByteString file) {
    return uploads
        .picture(field, file, PictureUse.LOGO)
        .thenApply(
            logo -> {
              update
                  .getLogoBuilder()
                  .setPictureId(logo.getPictureId())
                  .setContent(logo.getContent());
              return update.build();
            });
  }

  @Override
  public CompletionStage<Translations> listTranslations(
      ListTranslationsRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> translations.listPublic(in));
  }

  @Override
  public CompletionStage<Translations> listHouseTexts(ListHouseTextsRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> translations.listAll(in, call));
  }

  @Override
  public CompletionStage<House> setTranslations(SetTranslationsRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> translate(in, call));
  }

  private CompletionStage<House> translate(SetTranslationsRequest in, CallContext call) {
    var violations = new Violations();
    var update = translations.parse(in, violations);
    var requestId = requestIds.orRandom(in.getRequestId(), violations);
    violations.check();
    return propose("SetTranslations", requestId, update, call);
  }

  private CompletionStage<House> propose(
      String method, String requestId, UpdateHouse update, CallContext call) {
    Bytes fingerprint = new StateDigest().add(update).finish();
    return directory
        .propose(
            RequestIds.idempotencyKey(call.userId(), method, requestId),
            fingerprint,
            DirectoryCommand.newBuilder().setUpdateHouse(update).build(),
            call.timeout())
        .thenApply(outcome -> ApiErrors.requireApplied(outcome, directory.replica().leader()))
        .thenCompose(applied -> ApiErrors.readBack(read(call)))
        .thenApply(house -> HouseMapper.toProto(house, clusterZone, false));
  }

  /** Finds the logo or the picture of an event, also one that has not reached this node yet. */
  public static CompletionStage<Optional<ByteString>> findPicture(
      AccountDirectoryClient directory, SeatGroups seats, String pictureId) {
    return directory
        .house()
        .thenApply(house -> logo(house, pictureId))
        .thenCompose(
            found ->
                found.isPresent()
                    ? CompletableFuture.completedStage(found)
                    : PictureRpcHandler.find(seats, pictureId))
        .thenCompose(
            found ->
                found.isPresent()
                    ? CompletableFuture.completedStage(found)
                    : directory.read(
                        view -> logo(view.house(), pictureId), PictureRpcHandler.READ_TIMEOUT));
  }

  private static Optional<ByteString> logo(HouseSettings house, String pictureId) {
    return house
        .logo()
        .filter(logo -> logo.getPictureId().equals(pictureId))
        .map(HouseLogo::getContent);
  }
}
