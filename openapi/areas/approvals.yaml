defaults:
  tag: staff
  pool: console

operations:
  listApprovals:
    route: GET /api/v1/admin/approvals
    summary: List requests above a daily limit, latest first
    description: The caller's own, and everybody's for those who may decide them or read the audit log.
    permission: {zh: 查看审批申请, en: List requests for approval, roles: [clerk, support, finance, auditor]}
    priority: order_read
    parameters:
      - name: status
        in: query
        required: false
        description: "`open`: only those that are `pending` or `approved`."
        schema: {type: string, enum: [open]}
      - name: cursor
        in: query
        required: false
        description: "`next_cursor` of the page before."
        schema: {type: string}
      - name: limit
        in: query
        required: false
        description: The maximum number of requests.
        schema: {type: integer, minimum: 1, maximum: 200, default: 50}
    responses:
      200: {description: A page of them., schema: Approvals}
    errors: [Unauthenticated, Forbidden, Unprocessable, Unavailable]

  approveRequest:
    route: POST /api/v1/admin/approvals/{id}/approve
    summary: Approve a request, and carry it out
    description: "The amount counts towards the caller's own daily limit, unless they are an administrator. Refusals: `own_request`,
      `above_own_limit`, `approval_decided` and `approval_expired`. Repeat it to finish a request that is still `approved`."
    access: person
    permission: {zh: 批准超出限额的申请, en: Approve a request above a limit, roles: [finance]}
    priority: money
    audit: with_response
    askedAgain: same
    parameters: &approval [{name: id, in: path, required: true, description: An `approval_id`., schema: {type: string}}]
    responses:
      200: {description: "The request: `done`, or `failed` with the cause.", schema: Approval}
    errors: &errors [Unauthenticated, Forbidden, NotFound, Conflict, Unavailable]

  declineRequest:
    route: POST /api/v1/admin/approvals/{id}/decline
    summary: Decline a request
    description: "Refusals: `own_request`, `approval_decided` and `approval_expired`."
    access: person
    permission: {zh: 驳回超出限额的申请, en: Decline a request above a limit, roles: [finance]}
    priority: money
    audit: with_response
    askedAgain: same
    parameters: *approval
    responses:
      200: {description: "The request, `declined`.", schema: Approval}
    errors: *errors

  getApprovedVoucher:
    route: GET /api/v1/admin/approvals/{id}/voucher
    summary: Get the voucher that the caller's approved request has issued
    description: For seven days after the approval, then `approval_used`. The audit log records the access, and never the code.
    permission: {zh: 查看获批代金券的券码, en: See the voucher of one's approved request, roles: [support, finance]}
    priority: money
    audit: without_bodies
    parameters: *approval
    responses:
      200: {description: The voucher., schema: ApprovedVoucher}
    errors: *errors

  listRoleLimits:
    route: GET /api/v1/admin/role-limits
    summary: List the daily limits of the roles that move money
    permission: {zh: 查看角色限额, en: View the limits of roles, roles: [clerk, support, finance, auditor]}
    priority: order_read
    responses:
      200: {description: By the roles' names., schema: RoleLimitList}
    errors: [Unauthenticated, Forbidden, Unavailable]

  setRoleLimits:
    route: PUT /api/v1/admin/role-limits/{name}
    summary: Replace the daily limits of a role
    access: person
    permission: {zh: 修改角色限额, en: Change the limits of a role, roles: []}
    priority: money
    audit: with_response
    parameters: [{name: name, in: path, required: true, description: A role's name., schema: {type: string}}]
    body: DailyLimits
    responses:
      200: {description: The role's limits., schema: RoleLimits}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

schemas:
  DailyLimits:
    type: object
    description: What one employee may move in a day without approval, in minor units of the operator's currency. Null for no limit.
    required: [goodwill, waiver, cash_transfer]
    properties:
      goodwill: &limit {type: [integer, "null"], format: int64, minimum: 0, maximum: 1000000000000}
      waiver: *limit
      cash_transfer: *limit
    additionalProperties: false

  RoleLimits:
    type: object
    required: [role, title, title_en, limits]
    properties:
      role: {type: string}
      title: {type: string}
      title_en: {type: string}
      limits: {$ref: DailyLimits}

  RoleLimitList:
    type: object
    required: [roles]
    properties:
      roles: {type: array, items: {$ref: RoleLimits}}

  Approval:
    type: object
    required: [approval_id, status, kind, amount, operation, target, reason, requested_by, requested_at, own, decided_by, decided_at, failure]
    properties:
      approval_id: {type: string}
      status:
        type: string
        enum: [pending, approved, done, failed, declined, expired]
        description: "`approved`: it is being carried out, or that was interrupted."
      kind: {type: string, enum: [goodwill, waiver, cash_transfer]}
      amount: {$ref: Money, description: "What it can cost; 0 if it is `unlimited`."}
      unlimited: {type: boolean, description: "True for a promo code whose cost has no bound. Only somebody without a limit can approve it."}
      percent_off: {type: integer, description: This and the next two are the requested terms of a promo code.}
      amount_off: {$ref: Money}
      max_uses: {type: integer}
      operation: {type: string, description: "The id of the operation that was requested, such as `issueVoucher`."}
      target: {type: [string, "null"], description: "The order, username, shift, promo code or billing account that it is about."}
      reason: {type: [string, "null"], description: The `reason` or `remark` in its body.}
      requested_by: {$ref: CashHandler}
      requested_at: {type: string, format: date-time}
      own: {type: boolean, description: The caller requested it.}
      decided_by: {oneOf: [{$ref: CashHandler}, {type: "null"}]}
      decided_at: {type: [string, "null"], format: date-time}
      failure:
        type: [object, "null"]
        description: The error that the operation returned after the approval.
        required: [code, detail, detail_zh]
        properties:
          code: {type: string}
          detail: {type: string}
          detail_zh: {type: string}

  ApprovedVoucher:
    type: object
    required: [code, balance]
    properties:
      code: {type: string, description: Whoever knows it can spend the balance.}
      balance: {$ref: Money}

  Approvals:
    type: object
    required: [approvals, next_cursor]
    properties:
      approvals: {type: array, items: {$ref: Approval}}
      next_cursor: {type: [string, "null"]}
