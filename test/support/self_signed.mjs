// A self-signed certificate for localhost and 127.0.0.1.
import { execFileSync } from 'node:child_process'
import { join } from 'node:path'

// Writes it and its key into the folder, in place of an earlier pair, and returns their paths.
export function writeSelfSigned(folder) {
  const files = { certificate: join(folder, 'chain.pem'), key: join(folder, 'key.pem') }
  execFileSync('openssl', ['req', '-x509', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes', '-subj', '/CN=localhost',
    '-addext', 'subjectAltName=IP:127.0.0.1,DNS:localhost', '-out', files.certificate, '-keyout', files.key], { stdio: 'ignore' })
  return files
}
