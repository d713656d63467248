// Random choices that a seed determines.
import { createHash } from 'node:crypto'

export class Random {
  #drawn = 0

  constructor(seed) {
    this.seed = seed
  }

  /** An integer from 0 to bound - 1. */
  below(bound) {
    return createHash('sha256').update(`${this.seed}/${this.#drawn++}`).digest().readUInt32BE() % bound
  }

  pick(list) {
    return list[this.below(list.length)]
  }

  shuffled(list) {
    const rest = [...list]
    return list.map(() => rest.splice(this.below(rest.length), 1)[0])
  }

  /** A sequence of its own, so that timing does not change who draws what. */
  fork(name) {
    return new Random(`${this.seed}/${name}`)
  }
}
