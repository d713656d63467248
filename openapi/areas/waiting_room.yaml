defaults:
  tag: waiting room
  pool: none

operations:
  listSales:
    route: GET /api/v1/sales
    summary: List on-sale events with a waiting room, including those of the past day
    access: public
    parameters:
      - {name: departure_id, in: query, required: false, description: only those that sell it, schema: {type: string}}
    responses:
      200: {description: The sales., schema: Sales}
    errors: [NotFound]

  getSaleRecord:
    route: GET /api/v1/sales/{id}/record
    summary: Download a waiting room's fairness record
    description: Whole pages after the given one, as many as fit; empty at the end. `chepiao verify fairness` checks them.
    access: public
    priority: hold
    pool: readers
    queuePriority: browse
    parameters:
      - SaleId
      - name: after
        in: query
        required: false
        description: the `X-Last-Page` of the answer before
        schema: {type: integer, minimum: 0, maximum: 4294967295, default: 0}
    responses:
      200:
        description: Lines of text (docs/guide/waiting-room.md).
        headers: {X-Last-Page: {description: the last page in this answer, schema: {type: string, pattern: "^[0-9]+$"}}}
        content: {text/plain; charset=utf-8: {schema: {type: string}}}
    errors: [NotFound, Unprocessable, Unavailable]

  enterSale:
    route: POST /api/v1/sales/{id}/entries
    summary: Join a waiting room
    description: Each account has one place, and repeating the request returns it. An admitted account may join again once its admission has ended.
    permission: {zh: 加入排队, en: Join a waiting room, roles: [customer]}
    priority: hold
    askedAgain: same
    parameters: [SaleId]
    responses:
      200: {description: My place; `Retry-After` says when to ask again., schema: Entry}
    errors: [Unauthenticated, Forbidden, NotFound, Conflict, Unavailable]

  getEntry:
    route: GET /api/v1/sales/{id}/entry
    summary: Get my place in the queue, or my admission
    permission: {zh: 查看排队位置, en: View own place in the queue, roles: [customer]}
    parameters: [SaleId]
    responses:
      200: {description: My place; `Retry-After` says when to ask again., schema: Entry}
    errors: [Unauthenticated, NotFound, Conflict, Unavailable]

schemas:
  Sale:
    type: object
    required:
      [
        sale_id,
        name,
        phase,
        first_date,
        last_date,
        services,
        services_total,
        doors_at,
        opens_at,
        ends_at,
        at_once,
        per_minute,
        admission_seconds,
        account_age_hours,
        entered,
        let_in,
        commitment
      ]
    properties:
      sale_id: {type: string}
      name: {type: string}
      phase:
        type: string
        enum: [announced, gathering, open, over]
        description: "gathering: the waiting room is open, and places are drawn at `opens_at`"
      first_date: {type: string, format: date, description: service days of its departures}
      last_date: {type: string, format: date}
      services: {type: array, items: {type: string}, description: the first twenty}
      services_total: {type: [integer, "null"], description: "null: all services"}
      doors_at: {type: string, format: date-time}
      opens_at: {type: string, format: date-time}
      ends_at: {type: string, format: date-time}
      at_once: {type: integer, minimum: 0}
      per_minute: {type: integer, minimum: 0}
      admission_seconds: {type: integer, minimum: 0}
      account_age_hours: {type: integer, minimum: 0}
      entered: {type: integer, minimum: 0}
      let_in: {type: integer, minimum: 0}
      commitment: {type: string, description: SHA-256 of the draw's seed}

  Sales:
    type: object
    required: [sales]
    properties:
      sales: {type: array, items: {$ref: Sale}}

  Entry:
    type: object
    required: [status, person, place, ahead, wait_seconds, let_in_at, admission_ends_at, admission, ask_after_ms]
    properties:
      status:
        type: string
        enum: [gathering, waiting, admitted, passed]
        description: "passed: the admission is over; come in again to wait once more"
      person: {type: string, description: how the record names you}
      place: {type: integer, minimum: 0, description: "0: not drawn yet"}
      ahead: {type: integer, minimum: 0, description: people who are let in before you}
      wait_seconds: {type: [integer, "null"], description: An estimate; null if unknown.}
      let_in_at: {type: [string, "null"], format: date-time}
      admission_ends_at: {type: [string, "null"], format: date-time}
      admission: {type: [string, "null"], description: for the header `Admission` of the order; good for one purchase}
      ask_after_ms: {type: integer, minimum: 0, description: when to ask again}
