// The test broker with a second listener that needs TLS and a password.
import { execFileSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Kafka } from '../cluster/kafka.mjs'

export const kafkaPassword = 'private-kafka-password'

/** The broker, which is not started, and a function that gives the flags of `serve` for a password and a mechanism. */
export function secureKafka(folder, nextPort) {
  const [key, certificate, keystore] = ['key', 'certificate', 'keystore'].map((name) => join(folder, `kafka-${name}.pem`))
  execFileSync('openssl', ['req', '-x509', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes', '-subj', '/CN=localhost',
    '-addext', 'subjectAltName=DNS:localhost', '-keyout', key, '-out', certificate], { stdio: 'ignore' })
  writeFileSync(keystore, readFileSync(key, 'utf8') + readFileSync(certificate, 'utf8'))
  const [port, controllerPort, securePort] = [nextPort(), nextPort(), nextPort()]
  const properties = {
    listeners: `PLAINTEXT://127.0.0.1:${port},SASL_SSL://127.0.0.1:${securePort},CONTROLLER://127.0.0.1:${controllerPort}`,
    'advertised.listeners': `PLAINTEXT://127.0.0.1:${port},SASL_SSL://localhost:${securePort}`,
    'ssl.keystore.type': 'PEM',
    'ssl.keystore.location': keystore,
    'sasl.enabled.mechanisms': 'PLAIN,SCRAM-SHA-512',
    'listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config': 'org.apache.kafka.common.security.scram.ScramLoginModule required;',
    'listener.name.sasl_ssl.plain.sasl.jaas.config': `org.apache.kafka.common.security.plain.PlainLoginModule required user_chepiao="${kafkaPassword}";`,
  }
  const flags = (password = kafkaPassword, mechanism = 'PLAIN') => {
    const file = join(folder, password === kafkaPassword ? `${mechanism}.properties` : 'wrong.properties')
    writeFileSync(file, `security.protocol=sasl_ssl\nssl.ca.location=${certificate}\nsasl.mechanism=${mechanism}\nsasl.username=chepiao\nsasl.password=${password}\n`)
    return ['--kafka', `localhost:${securePort}`, '--kafka-properties', file]
  }
  const formatOptions = ['--add-scram', `SCRAM-SHA-512=[name=chepiao,password=${kafkaPassword}]`]
  return { kafka: new Kafka(join(folder, 'kafka'), { port, controllerPort, properties, formatOptions }), flags }
}
