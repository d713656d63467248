// A reader of the Protocol Buffers wire format, for messages that hold only varints, strings and other messages.
export class Message {
  #fields = []

  constructor(bytes) {
    let position = 0
    const varint = () => {
      let value = 0n
      for (let shift = 0n; ; shift += 7n) {
        const byte = bytes.readUInt8(position++)
        value |= BigInt(byte & 0x7f) << shift
        if (byte < 0x80) return Number(BigInt.asIntN(64, value))
      }
    }
    while (position < bytes.length) {
      const tag = varint()
      const wireType = tag & 7
      if (wireType !== 0 && wireType !== 2) throw new Error(`unsupported wire type ${wireType}`)
      const value = varint()
      this.#fields.push([tag >> 3, wireType === 0 ? value : bytes.subarray(position, (position += value))])
    }
  }

  #values(number) {
    return this.#fields.filter(([field]) => field === number).map(([, value]) => value)
  }

  integer(number) {
    return this.#values(number)[0] ?? 0
  }

  string(number) {
    return this.#values(number)[0]?.toString() ?? ''
  }

  messages(number) {
    return this.#values(number).map((bytes) => new Message(bytes))
  }
}
