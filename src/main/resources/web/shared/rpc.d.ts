/** The types of rpc.js. Methods and messages come from the protos; bin/check-scripts generates `@api`. */
import type { ApiKeyService } from '@api/apikey/v1/api_key_service_pb.js';
import type { AuthService } from '@api/auth/v1/auth_service_pb.js';
import type { BookingService } from '@api/booking/v1/booking_service_pb.js';
import type { CatalogService } from '@api/catalog/v1/catalog_service_pb.js';
import type { ChatbotService } from '@api/chatbot/v1/chatbot_service_pb.js';
import type { ClusterService } from '@api/cluster/v1/cluster_service_pb.js';
import type { CounterService } from '@api/counter/v1/counter_service_pb.js';
import type { CustomerService } from '@api/customer/v1/customer_service_pb.js';
import type { ExchangeService } from '@api/exchange/v1/exchange_service_pb.js';
import type { GateService } from '@api/gate/v1/gate_service_pb.js';
import type { HouseService } from '@api/house/v1/house_service_pb.js';
import type { ImportService } from '@api/imports/v1/import_service_pb.js';
import type { LedgerService } from '@api/ledger/v1/ledger_service_pb.js';
import type { MailService } from '@api/mail/v1/mail_service_pb.js';
import type { NewsletterService } from '@api/newsletter/v1/newsletter_service_pb.js';
import type { CounterOrderService } from '@api/order/v1/counter_order_service_pb.js';
import type { OrderService } from '@api/order/v1/order_service_pb.js';
import type { SeriesService } from '@api/order/v1/series_service_pb.js';
import type { VoucherService } from '@api/order/v1/voucher_service_pb.js';
import type { PaymentService } from '@api/payment/v1/payment_service_pb.js';
import type { ReportService } from '@api/report/v1/report_service_pb.js';
import type { RestoreService } from '@api/restore/v1/restore_service_pb.js';
import type { RoomService } from '@api/room/v1/room_service_pb.js';
import type { WaitlistService } from '@api/waitlist/v1/waitlist_service_pb.js';
import type { WebhookService } from '@api/webhook/v1/webhook_service_pb.js';
import type { DescMessage, MessageJsonType } from '@bufbuild/protobuf';

interface Services {
  'apikey.ApiKeyService': typeof ApiKeyService;
  'auth.AuthService': typeof AuthService;
  'booking.BookingService': typeof BookingService;
  'catalog.CatalogService': typeof CatalogService;
  'chatbot.ChatbotService': typeof ChatbotService;
  'cluster.ClusterService': typeof ClusterService;
  'customer.CustomerService': typeof CustomerService;
  'exchange.ExchangeService': typeof ExchangeService;
  'gate.GateService': typeof GateService;
  'house.HouseService': typeof HouseService;
  'counter.CounterService': typeof CounterService;
  'imports.ImportService': typeof ImportService;
  'ledger.LedgerService': typeof LedgerService;
  'mail.MailService': typeof MailService;
  'newsletter.NewsletterService': typeof NewsletterService;
  'order.CounterOrderService': typeof CounterOrderService;
  'order.OrderService': typeof OrderService;
  'order.VoucherService': typeof VoucherService;
  'order.SeriesService': typeof SeriesService;
  'payment.PaymentService': typeof PaymentService;
  'report.ReportService': typeof ReportService;
  'waitlist.WaitlistService': typeof WaitlistService;
  'webhook.WebhookService': typeof WebhookService;
  'restore.RestoreService': typeof RestoreService;
  'room.RoomService': typeof RoomService;
}

type Service = keyof Services;

/** A service's methods of one kind, by their names in the proto. */
type Methods<S extends Service, Kind> = {
  [M in keyof Services[S]['method'] & string as Services[S]['method'][M] extends { methodKind: Kind }
    ? Capitalize<M>
    : never]: Services[S]['method'][M];
};
type Calls<S extends Service> = Methods<S, 'unary'>;
type Streams<S extends Service> = Methods<S, 'server_streaming'>;
type Input<Method> = Method extends { input: infer Message extends DescMessage } ? MessageJsonType<Message> : never;
type Output<Method> = Method extends { output: infer Message extends DescMessage } ? MessageJsonType<Message> : never;

export class CallError extends Error {
  constructor(error?: { code?: string; message?: string; details?: { type: string; value?: string }[] });
  code: string;
  reason: string;
  metadata: Record<string, string>;
  fields: { field?: string; description?: string; code?: string }[];
  retryMs: number;
}

export function fromNetwork<Result>(promise: Promise<Result>): Promise<Result>;

export function isScriptError(error: unknown): boolean;

export function setNodes(addresses: string[]): void;

export function returnToFirstNode(): void;

export function onConnection(
  listener: (connection: { lost: boolean; node: string; isBroken?: boolean }) => void,
): () => void;

export function serverNow(): number;

export function call<S extends Service, M extends keyof Calls<S>>(
  service: S,
  method: M,
  message?: Input<Calls<S>[M]>,
  options?: {
    timeoutMs?: number;
    attemptMs?: number;
    graceMs?: number;
    signal?: AbortSignal;
    onRetry?: (error: unknown) => void;
    isOnce?: boolean;
    link?: string;
    key?: string;
  },
): Promise<Output<Calls<S>[M]>>;

export function callCached<S extends Service, M extends keyof Calls<S>>(
  service: S,
  method: M,
  message: Input<Calls<S>[M]>,
): Promise<Output<Calls<S>[M]>>;

export function callNode<S extends Service, M extends keyof Calls<S>>(
  node: string,
  service: S,
  method: M,
  message?: Input<Calls<S>[M]>,
): Promise<Output<Calls<S>[M]>>;

export function stream<S extends Service, M extends keyof Streams<S>>(
  service: S,
  method: M,
  request: () => Input<Streams<S>[M]>,
  handlers: { onMessage: (message: Output<Streams<S>[M]>) => void; onError?: (error: CallError) => unknown },
): () => void;
