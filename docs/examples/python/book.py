"""Books a seat for each line of input: REQUEST_ID EVENT SEAT CARD."""

import os
import random
import sys
import time
from pathlib import Path
from typing import TypeVar

import grpc
from google.rpc.error_details_pb2 import ErrorInfo, RetryInfo
from grpc_status import rpc_status
from usher.booking.v1.booking_service_pb2 import Booking, CreateBookingRequest
from usher.booking.v1.booking_service_pb2_grpc import BookingServiceStub

AUTHORIZATION = [("authorization", f"Bearer {os.environ['USHER_TOKEN']}")]
Detail = TypeVar("Detail", ErrorInfo, RetryInfo)


def connect(target: str, ca_file: str | None) -> grpc.Channel:
    options = [
        ("grpc.service_config", Path("service-config.json").read_text()),
        ("grpc.keepalive_time_ms", 1_000),
        ("grpc.keepalive_timeout_ms", 1_000),
        ("grpc.http2.ping_timeout_ms", 1_000),
        ("grpc.http2.max_pings_without_data", 0),
    ]
    if not ca_file:
        return grpc.insecure_channel(target, options)
    if target.startswith("ipv4:"):  # Every node's certificate has this name.
        options.append(("grpc.ssl_target_name_override", "localhost"))
    return grpc.secure_channel(target, grpc.ssl_channel_credentials(Path(ca_file).read_bytes()), options)


def detail(error: grpc.RpcError, wanted: Detail) -> Detail:
    """Leaves the message empty if the error does not come from Usher, as when the connection breaks."""
    status = rpc_status.from_call(error)
    for packed in status.details if status else []:
        packed.Unpack(wanted)
    return wanted


def book(bookings: BookingServiceStub, request: CreateBookingRequest) -> str:
    """Repeats the same request until it has an outcome, with pauses that grow."""
    pause = 0.5
    while True:
        pause = min(2 * pause, 16)
        try:
            booking: Booking = bookings.CreateBooking(request, metadata=AUTHORIZATION, timeout=10)
            if booking.state in (Booking.STATE_CONFIRMED, Booking.STATE_CANCELLED, Booking.STATE_PAYMENT_FAILED):
                return f"{Booking.State.Name(booking.state)} {booking.name}"
        except grpc.RpcError as error:
            info, retry = detail(error, ErrorInfo()), detail(error, RetryInfo())
            if info.metadata.get("final") == "true":
                return f"REFUSED {info.reason}"
            temporary = error.code() in (grpc.StatusCode.UNAVAILABLE, grpc.StatusCode.DEADLINE_EXCEEDED)
            if not temporary and info.reason not in ("", "OVERLOADED", "RATE_LIMITED"):
                raise  # An earlier attempt may still book, so keep the request id.
            print(f"Repeating after {error.code().name}: {error.details()}", file=sys.stderr)
            pause = max(pause, retry.retry_delay.seconds)
        time.sleep(pause * random.uniform(1, 1.5))


if __name__ == "__main__":
    with connect(os.environ["USHER_TARGET"], os.environ.get("USHER_CA")) as channel:
        for request_id, event, seat, card in map(str.split, sys.stdin):
            order = CreateBookingRequest(
                parent=f"events/{event}",
                booking=Booking(seats=[f"events/{event}/seats/{seat}"]),
                provider_payment_method=card,
                request_id=request_id,
            )
            print(book(BookingServiceStub(channel), order), flush=True)
