// The upgrade of the manual, from the stack's program to an option's, with its way back and its point of no return.
import { join } from 'node:path'
import { restart } from './node-faults.mjs'

async function oldNodeFindings({ stack }, program) {
  const { code, err } = await stack.processes.run(program, ['serve', '--key-file', stack.keyFile, '--data', join(stack.folder, 'old-node'), '--listen', '127.0.0.1:0'], {
    env: { CHEPIAO_DATABASE: stack.database.url() },
    timeout: 60_000,
  })
  return code === 1 && err.includes('cluster_format_too_new') ? [] : [`exit ${code}: ${err}`]
}

/** The old program must be of an older cluster format. */
export async function upgrade(drill, leader) {
  const { stack, workload, report, options } = drill
  const [oldProgram, newProgram] = [stack.program, options.upgradeTo]
  const [first, second] = stack.nodes.filter((node) => node !== leader)
  const failures = workload.failures.length
  async function change(node, program) {
    node.program = program
    await restart(drill, node)
  }

  await change(first, newProgram)
  await change(first, oldProgram)
  await change(second, newProgram)
  await change(leader, newProgram)
  const next = await stack.untilHealthy()
  report.note('the node that went back leads, and no upgraded one', next === first ? [] : [`${next.name} leads`])
  await change(first, newProgram)
  stack.program = newProgram

  report.note('an upgrade fails no repeated request', workload.failures.slice(failures))
  report.note('an old node refuses the upgraded cluster', await oldNodeFindings(drill, oldProgram))
}
