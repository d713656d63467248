// What each path of the API takes and returns, by the contract. Paths are written without /api/v1.
import type { Client, ClientPathsWithMethod, FetchResponse, RequestBodyOption } from 'openapi-fetch'
import type { paths } from './schema'

type Paths = { [P in keyof paths as P extends `/api/v1${infer Rest}` ? Rest : never]: paths[P] }

export type Method = 'get' | 'post' | 'put' | 'patch' | 'delete'
export type Path<M extends Method = 'get'> = ClientPathsWithMethod<Client<Paths>, M>
export type StreamPath = Exclude<Extract<Path, `${string}/events`>, `${string}{${string}`>

type Operation<P, M extends Method> = P extends keyof Paths ? Paths[P][M] : never
type Params<P, M extends Method> = Operation<P, M> extends { parameters: infer Given } ? Given : never

// Any value may be text, because filters and cursors come from the address bar.
type OrText<Values> = { [Name in keyof Values]: Values[Name] | string }
type UrlParams<Given> = { [Place in keyof Given as Place & ('path' | 'query')]: Place extends 'query' ? OrText<Given[Place]> : Given[Place] }
type KeyOption<Given> = Given extends { header: { 'Idempotency-Key': string } } ? { key: string } : unknown
type Data<Op> = Op extends { responses: object } ? Required<FetchResponse<Op, object, 'application/json'>>['data'] : never

export type UrlOptions<P, M extends Method = 'get'> = UrlParams<Params<P, M>>
export type RequestOptions<P, M extends Method> = P extends unknown ? UrlOptions<P, M> & RequestBodyOption<Operation<P, M>> & KeyOption<Params<P, M>> : never

export type Query<P extends Path<M>, M extends Method = 'get'> = Params<P, M> extends { query?: infer Values } ? OrText<NonNullable<Values>> : never
export type Body<P extends Path<M>, M extends Method = 'post'> = NonNullable<RequestBodyOption<Operation<P, M>>['body']>
export type Result<P extends Path<M>, M extends Method = 'get'> = Data<Operation<P, M>>

// The options may be left out if none is required.
export type OptionsArgument<Options> = object extends Options ? [options?: Options] : [options: Options]
