/** The types of session.js. */
import type { UserJson } from '@api/auth/v1/auth_service_pb.js';
import type { callCached } from './rpc.js';
import type { Store } from './store.js';

export const user: Store<UserJson | null>;
export const pendingLogin: Store<object | null>;
export function hasSession(): boolean;
export class SessionDeclined extends Error {}
export class CookiesBlocked extends Error {}
export function isAccount(person: UserJson | null): boolean;
export function hasAccount(): boolean;
export function sendsMail(): Promise<boolean>;
export function setUser(person: UserJson | null): void;
export function loadUser(): Promise<void>;
export function awaitUser(): Promise<void>;
export const callPublic: typeof callCached;
export function requireUser(): Promise<void>;
export function changePassword(email: string, password: string, newPassword: string, totpCode?: string): Promise<void>;
export function logOut(): Promise<void>;
export function askForLogin(options?: { why?: string; mode?: 'signUp' | 'forgot' }): Promise<boolean>;
export function withSession<Result>(action: () => Promise<Result>): Promise<Result>;
export function withBuyer<Result>(action: () => Promise<Result>): Promise<Result>;
