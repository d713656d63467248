// The Debian package in a root folder of its own, with stand-ins for the tools that add users and services.
import { execFileSync } from 'node:child_process'
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { program, Server } from '../drill/server.mjs'

export function runPostinst(root, script, ...oldVersion) {
  for (const folder of ['bin', 'var/lib/chepiao']) mkdirSync(join(root, folder), { recursive: true })
  for (const tool of ['adduser', 'deb-systemd-helper', 'deb-systemd-invoke', 'systemctl']) {
    writeFileSync(join(root, 'bin', tool), '#!/bin/sh\n', { mode: 0o755 })
  }
  execFileSync('sh', [script, 'configure', ...oldVersion], { env: { DPKG_ROOT: root, PATH: `${join(root, 'bin')}:/usr/bin:/bin` } })
}

// Packages the build under test and installs it. Returns a server with the command line of its unit, on a free port.
export function installPackage(root) {
  execFileSync('cpack', ['--config', join(dirname(program), 'CPackConfig.cmake'), '-B', root, '-D', `CPACK_OUTPUT_FILE_PREFIX=${root}`])
  const archive = readdirSync(root).find((name) => name.endsWith('.deb'))
  execFileSync('dpkg-deb', ['--raw-extract', join(root, archive), root])
  runPostinst(root, join(root, 'DEBIAN/postinst'))
  const command = /^ExecStart=(.*)/m.exec(readFileSync(join(root, 'lib/systemd/system/chepiao.service'), 'utf8'))[1]
  const [installed, ...words] = command.split(' ').map((word) => (word.startsWith('/') ? root + word : word))
  return Object.assign(new Server(join(root, 'var/lib/chepiao')), { program: installed, arguments: () => [...words, '--listen', '127.0.0.1:0'] })
}
