// The public names of the running program, and of the event schema and the Python client in this checkout.
import { execFileSync } from 'node:child_process'
import http from 'node:http'
import https from 'node:https'
import { fileURLToPath } from 'node:url'
import { EventEndpoints } from './event-endpoints.mjs'
import { eventNames } from './event-names.mjs'
import { grpcNames } from './grpc-names.mjs'
import { documentedFields, documentedRoutes, errorCodes } from './openapi.mjs'
import { run } from './process.mjs'
import { port12306 } from './server.mjs'

// No route has the method PROPFIND, so the 405 response lists those that the path has, and no handler runs.
function allowedMethods(transport, host, port, pattern, agent) {
  return new Promise((resolve, reject) => {
    const options = { host, port, method: 'PROPFIND', path: pattern.replace(/\{\w+\}/g, 'x'), agent, rejectUnauthorized: false }
    transport.request(options, (response) => response.resume().on('end', () => resolve((response.headers.allow ?? '').split(/,\s*/)))).on('error', reject).end()
  })
}

// Those of `routes` ("LISTENER METHOD PATH") that are served.
async function servedRoutes(routes, server, watch) {
  const listeners = { main: [http, '127.0.0.1', server.port], 12306: [https, server.address12306, port12306], watch: [http, '127.0.0.1', watch.port] }
  const served = []
  for (const [listener, [transport, host, port]] of Object.entries(listeners)) {
    const agent = new transport.Agent({ keepAlive: true })
    for (const route of routes.filter((each) => each.startsWith(`${listener} `))) {
      const [, method, path] = route.split(' ')
      if ((await allowedMethods(transport, host, port, path, agent)).includes(method)) served.push(route)
    }
    agent.destroy()
  }
  return served
}

async function commandLine(clock, words = []) {
  const help = await run(clock, ...words, '--help')
  const name = ['chepiao', ...words].join(' ')
  const options = [...help.matchAll(/^ {2}(-[\w,-]+)/gm)].flatMap((match) => match[1].split(','))
  const found = { subcommands: [name], flags: options.map((flag) => `${name} ${flag}`) }
  for (const [, word] of (help.split(/^Subcommands:$/im)[1] ?? '').matchAll(/^ {2}(\w[\w-]*)/gm)) {
    const below = await commandLine(clock, [...words, word])
    found.subcommands.push(...below.subcommands)
    found.flags.push(...below.flags)
  }
  return found
}

// "NAME TYPE" for each metric, and "NAME{LABEL}" for each label in use.
function metricNames(text) {
  const types = [...text.matchAll(/^# TYPE (\w+ \w+)/gm)].map((match) => match[1])
  const labels = [...text.matchAll(/^(\w+)\{(.*)\}/gm)].flatMap(([, name, pairs]) => [...pairs.matchAll(/(\w+)="/g)].map((match) => `${name}{${match[1]}}`))
  return [...types, ...labels]
}

const pythonNames = () => execFileSync('python3', ['-B', fileURLToPath(new URL('python_names.py', import.meta.url))], { encoding: 'utf8' }).trimEnd().split('\n')

// Event delivery has metrics only while it is switched on.
export async function serveWithEvents(fixture) {
  const endpoints = await new EventEndpoints().start(fixture.scratch, ['crm'])
  return fixture.serve(undefined, ['--metrics-public', ...endpoints.flags()])
}

// From a server of its own that stops at once, because gRPC's timer threads spin while the clock is faked.
async function namesWithGrpc(fixture) {
  const server = await fixture.serve(undefined, ['--metrics-public', '--grpc', '127.0.0.1:0'])
  const names = { grpc: await grpcNames(server), metrics: metricNames(await server.call(undefined, 'GET', '/metrics')) }
  await server.stop('SIGKILL')
  return names
}

// One list for each file of the fixture. The program cannot list its undocumented routes: `knownRoutes` says which to look for.
export async function collectNames({ fixture, server, watch, adminToken, knownRoutes }) {
  const document = await server.call(undefined, 'GET', '/openapi.json')
  const candidates = [...documentedRoutes(document).map((route) => `main ${route}`), ...knownRoutes.filter((route) => !route.startsWith('main '))]
  const settingsFile = await run(server.clock, 'settings')
  const { settings } = await server.call(adminToken, 'GET', 'admin/agency/settings')
  const withGrpc = await namesWithGrpc(fixture)
  return {
    routes: await servedRoutes(candidates, server, watch),
    fields: documentedFields(document),
    'error-codes': errorCodes(document),
    ...(await commandLine(server.clock)),
    settings: [...[...settingsFile.matchAll(/^#([\w-]+) ?=/gm)].map((match) => `serve ${match[1]}`), ...settings.map(({ key }) => `agency ${key}`)],
    metrics: [...new Set([...metricNames(await server.call(undefined, 'GET', '/metrics')), ...withGrpc.metrics])],
    grpc: withGrpc.grpc,
    'event-fields': eventNames(),
    python: pythonNames(),
  }
}
