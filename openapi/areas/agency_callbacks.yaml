defaults:
  tag: agency
  pool: agency

operations:
  listCallbacks:
    route: GET /api/v1/agency/callbacks
    summary: List my callbacks
    permission: {zh: 查看自己的回调, en: List own callbacks, roles: [customer]}
    queryName: AgencyCallbackQuery
    parameters:
      - name: state
        in: query
        required: false
        description: Only those that match.
        schema: {type: string, enum: [waiting, delivered, given_up, stopped]}
      - name: about
        in: query
        required: false
        description: Which callbacks to list; by default those of tasks.
        schema: {type: string, enum: [tasks, disruptions]}
      - {name: before, in: query, required: false, description: The `next` of the page before., schema: {type: string}}
      - name: limit
        in: query
        required: false
        description: The maximum number of results.
        schema: {type: integer, minimum: 1, maximum: 500, default: 50}
    responses:
      200: {description: Done., schema: AgencyCallbacks}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  getCallback:
    route: GET /api/v1/agency/callbacks/{id}
    summary: Get a callback with all its attempts
    permission: {zh: 查看回调详情, en: View a callback, roles: [customer]}
    parameters: [{name: id, in: path, required: true, description: A task_id., schema: {type: string}}]
    responses:
      200: {description: Done., schema: AgencyCallback}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  replayCallback:
    route: POST /api/v1/agency/callbacks/{id}/replay
    summary: Resend a callback
    permission: {zh: 重新发送回调, en: Resend a callback, roles: [customer]}
    askedAgain: another
    parameters: [{name: id, in: path, required: true, description: A task_id., schema: {type: string}}]
    responses:
      204: {description: Done.}
    errors: [Unauthenticated, Forbidden, NotFound, Conflict, Unprocessable, Unavailable]

  replayCallbacks:
    route: POST /api/v1/agency/callback-replays
    summary: Resend the callbacks of a period
    description: Those that were not delivered, of tasks that ended within it.
    permission: {zh: 重新发送一段时间内的回调, en: Resend the callbacks of a period, roles: [customer]}
    askedAgain: another
    body: AgencyReplayWish
    responses:
      200: {description: Done., schema: AgencyReplay}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  listEndpoints:
    route: GET /api/v1/agency/endpoints
    summary: List my failing callback addresses
    permission: {zh: 查看出错的回调地址, en: List failing callback endpoints, roles: [customer]}
    responses:
      200: {description: Done., schema: AgencyEndpoints}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  enableEndpoint:
    route: POST /api/v1/agency/endpoints/enable
    summary: Re-enable a callback address
    permission: {zh: 恢复回调地址, en: Re-enable a callback endpoint, roles: [customer]}
    askedAgain: same
    body: AgencyEndpoint
    responses:
      204: {description: Done.}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

schemas:
  AgencyCallbacks:
    type: object
    required: [callbacks, next]
    properties:
      callbacks:
        type: array
        items: {$ref: AgencyCallbackSummary}
      next: {type: [string, "null"], description: "For `before`, to see older ones; null: there are none."}

  AgencyCallback:
    type: object
    x-extends: AgencyCallbackSummary
    required: [tries]
    properties:
      tries:
        type: array
        items:
          type: object
          required: [number, at, status, said]
          properties:
            number: {type: integer}
            at: {type: string, format: date-time}
            status: {type: integer, description: "0: there was no answer."}
            said: {type: string}
      more: {type: boolean, description: "`tries` reached its limit of 1,000."}

  AgencyReplayWish:
    type: object
    required: [from, until]
    properties:
      from: {type: string, format: date-time, x-max-bytes: 40}
      until: {type: string, format: date-time, description: Not itself., x-max-bytes: 40}

  AgencyReplay:
    type: object
    required: [callbacks]
    properties:
      callbacks: {type: integer, description: How many are sent again.}

  AgencyEndpoints:
    type: object
    required: [endpoints]
    properties:
      endpoints:
        type: array
        items:
          type: object
          required: [url, failing_since, disabled_at, user]
          properties:
            user: {type: string}
            url: {type: string}
            failing_since: {type: string, format: date-time}
            disabled_at: {type: [string, "null"], format: date-time}
      more: {type: boolean, description: "The list reached its limit of 1,000."}

  AgencyEndpoint:
    type: object
    required: [url]
    properties:
      url: {type: string, x-max-bytes: 2048}
  AgencyCallbackSummary:
    type: object
    required: [task_id, url, state, attempts, created_at, next_at, user, last_status]
    properties:
      task_id: {type: string, description: "Identifies the callback. That of a disruption names no task."}
      disruption_id: {type: string}
      reference: {type: string, description: The PNR or booking reference of that disruption.}
      user: {type: string}
      url: {type: string}
      last_status: {type: [integer, "null"], description: "Of the newest attempt; 0: there was no answer."}
      state: {type: string, enum: [waiting, delivered, given_up, stopped]}
      attempts: {type: integer}
      created_at: {type: string, format: date-time}
      next_at: {type: [string, "null"], format: date-time}
