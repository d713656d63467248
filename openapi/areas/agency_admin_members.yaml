defaults:
  tag: staff
  pool: agency

operations:
  listMembers:
    route: GET /api/v1/admin/agency/members
    summary: List agency users
    description: "Without `limit` and `before`: all matches, oldest first. With either: one page, newest first."
    permission: {zh: 查看代理用户, en: List agency users, roles: [support, finance, auditor], scoped: true}
    parameters:
      - {name: q, in: query, required: false, description: "A part of the username, name, company or phone.", schema: {type: string, x-max-bytes: 160}}
      - name: status
        in: query
        required: false
        description: A user whose account is disabled counts as `disabled`.
        schema: {type: string, enum: [waiting, active, disabled]}
      - name: role
        in: query
        required: false
        description: Whether the user has the role `administrator`.
        schema: {type: string, enum: [administrator, user]}
      - {name: scope, in: query, required: false, description: Only users within this part., schema: {type: string}}
      - name: limit
        in: query
        required: false
        description: The page size.
        schema: {type: integer, minimum: 1, maximum: 500}
      - {name: before, in: query, required: false, description: "`next` of the previous page.", schema: {type: string}}
    responses:
      200: {description: Done., schema: AgencyMembers}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  getMember:
    route: GET /api/v1/admin/agency/members/{name}
    summary: View a user
    description: Another part's user is reported as not found.
    permission: {zh: 查看代理用户详情, en: View an agency user, roles: [support, finance, auditor], scoped: true}
    parameters: [{name: name, in: path, required: true, description: A username., schema: {type: string}}]
    responses:
      200: {description: Done., schema: AgencyMemberDetail}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  addMember:
    route: POST /api/v1/admin/agency/members
    summary: Create a user
    description: Creates an account and an active membership that may submit `types` without a role. The caller must hold everything that is
      granted (`not_allowed`). A repeated call is refused with `username_taken`.
    permission: {zh: 创建代理用户, en: Create agency users, roles: [], scoped: true}
    audit: with_summary
    askedAgain: same
    body: NewAgencyMember
    responses:
      201: {description: Done., schema: AgencyMembership}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  approveMember:
    route: POST /api/v1/admin/agency/members/{name}/approval
    summary: Approve an applicant
    description: Activates the membership and grants `types` and `offices`. What is left out stays as it is. A disabled user stays disabled.
    permission: {zh: 审核代理用户申请, en: Approve applicants, roles: [], scoped: true}
    audit: with_summary
    askedAgain: same
    parameters: [{name: name, in: path, required: true, description: A username., schema: {type: string}}]
    body: {required: false, schema: AgencyMemberApproval}
    responses:
      200: {description: Done., schema: AgencyMembership}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  setMemberStatus:
    route: PUT /api/v1/admin/agency/members/{name}/status
    summary: Disable or enable a user
    description: API keys and schedules of a disabled user stop at once. If the caller controls the account, its sessions end too and it cannot
      sign in. Refused for one's own account (`own_account`) and for a user with a role, office or operation beyond the caller's
      (`more_privileged_account`).
    permission: {zh: 停用或启用代理用户, en: Disable or enable agency users, roles: [], scoped: true}
    audit: with_summary
    parameters: [{name: name, in: path, required: true, description: A username., schema: {type: string}}]
    body: AgencyMemberStatus
    responses:
      200: {description: Done., schema: AgencyMembership}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  setMemberContact:
    route: PUT /api/v1/admin/agency/members/{name}/contact
    summary: Change a user's name, company, phone number and email address
    description: What is left out stays as it is, and an empty text clears its field. A change of `email` is refused wherever
      `resetMemberPassword` would be. The new address cannot recover the password until the user has signed in and confirmed it.
    permission: {zh: 修改代理用户的联系信息, en: Change agency users' contact details, roles: [], scoped: true}
    audit: with_summary
    parameters: [{name: name, in: path, required: true, description: A username., schema: {type: string}}]
    body: AgencyMemberContact
    responses:
      200: {description: Done., schema: AgencyMembership}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  resetMemberPassword:
    route: POST /api/v1/admin/agency/members/{name}/password-reset
    summary: Reset a user's password
    description: Voids the password, ends all sessions and returns a token once. The user sets a new password at `/agency/recover#TOKEN` within
      24 hours. An account that is not from `addMember` also needs the permission `eraseCustomer` (`account_not_managed`). Refused for one's
      own account (`own_account`) and for a user with a role, office or operation beyond the caller's (`more_privileged_account`).
    permission: {zh: 重置代理用户的密码, en: Reset agency users' passwords, roles: [], scoped: true}
    audit: with_summary
    askedAgain: another
    parameters: [{name: name, in: path, required: true, description: A username., schema: {type: string}}]
    responses:
      201: {description: Done., schema: AgencyPasswordReset}
    errors: [Unauthenticated, Forbidden, NotFound, Conflict, Unprocessable, Unavailable]

  deleteMember:
    route: DELETE /api/v1/admin/agency/members/{name}
    summary: Delete a user
    description: Erases the membership, API keys, schedules and task contents. An account from `addMember` is erased too; any other account
      stays. Tasks and ledger entries stay without the username. Refused while tasks are unfinished (`member_has_tasks`), the balance is not
      zero (`member_has_funds`), a reseller's sale can still be used or refunded (`reseller_has_sales`)
      or a shop order is open (`journeys_ahead`). Refused for one's own account (`own_account`) and for a user
      with a role, office or operation beyond the caller's (`more_privileged_account`).
    permission: {zh: 删除代理用户, en: Delete agency users, roles: [], scoped: true}
    queuePriority: money
    audit: status_only
    parameters: [{name: name, in: path, required: true, description: A username., schema: {type: string}}]
    responses:
      204: {description: Done.}
    errors: [Unauthenticated, Forbidden, NotFound, Conflict, Unprocessable, Unavailable]

  putMember:
    route: PUT /api/v1/admin/agency/members/{name}
    summary: Approve or change a user
    description: What is left out stays as it is.
    permission: {zh: 管理代理用户, en: Approve and change agency users, roles: [], scoped: true}
    audit: with_summary
    parameters: [{name: name, in: path, required: true, description: A username., schema: {type: string}}]
    body: AgencyMemberWish
    responses:
      200: {description: Done., schema: AgencyMembership}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  listMemberKeys:
    route: GET /api/v1/admin/agency/members/{name}/keys
    summary: List a user's API keys
    permission: {zh: 查看用户的 API 密钥, en: List users' API keys, roles: [support, auditor], scoped: true}
    parameters: [{name: name, in: path, required: true, description: A username., schema: {type: string}}]
    responses:
      200: {description: Done., schema: AgencyKeys}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  addMemberKey:
    route: POST /api/v1/admin/agency/members/{name}/keys
    summary: Create an API key for a user
    permission: {zh: 为用户创建 API 密钥, en: Create API keys for users, roles: [], scoped: true}
    audit: with_summary
    askedAgain: another
    parameters: [{name: name, in: path, required: true, description: A username., schema: {type: string}}]
    body: AgencyKeyWish
    responses:
      201: {description: Done., schema: NewAgencyKey}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  changeMemberKey:
    route: PUT /api/v1/admin/agency/keys/{id}
    summary: Change a user's API key
    permission: {zh: 修改用户的 API 密钥, en: Change users' API keys, roles: [], scoped: true}
    audit: with_summary
    parameters: [{name: id, in: path, required: true, description: A key_id., schema: {type: string}}]
    body: AgencyKeyWish
    responses:
      200: {description: Done., schema: AgencyKey}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  dropMemberKey:
    route: DELETE /api/v1/admin/agency/keys/{id}
    summary: Delete a user's API key
    permission: {zh: 删除用户的 API 密钥, en: Delete users' API keys, roles: [], scoped: true}
    audit: with_summary
    parameters: [{name: id, in: path, required: true, description: A key_id., schema: {type: string}}]
    responses:
      204: {description: Done.}
    errors: [Unauthenticated, Forbidden, NotFound, Conflict, Unprocessable, Unavailable]

  renewMemberSecret:
    route: POST /api/v1/admin/agency/keys/{id}/secret
    summary: Replace the secret of a user's API key
    description: The secret is shown once.
    permission: {zh: 更换用户 API 密钥的密文, en: Replace the secrets of users' API keys, roles: [], scoped: true}
    audit: with_summary
    askedAgain: another
    parameters: [{name: id, in: path, required: true, description: A key_id., schema: {type: string}}]
    body: AgencySecretWish
    responses:
      200: {description: Done., schema: AgencySecret}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  changeFunds:
    route: POST /api/v1/admin/agency/members/{name}/funds
    summary: Top up, deduct, refund or correct a balance
    description: Not for oneself.
    permission: {zh: 充值和扣款, en: Top up and deduct funds, roles: [finance], scoped: true}
    audit: with_summary
    parameters:
      - {name: name, in: path, required: true, description: A username., schema: {type: string}}
      - IdempotencyKey
    body: AgencyFundsChange
    responses:
      200: {description: Done., schema: AgencyBalance}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  listMemberFunds:
    route: GET /api/v1/admin/agency/funds
    summary: List top-ups and deductions
    permission: {zh: 查看充值和扣款, en: List top-ups and deductions, roles: [finance, auditor], scoped: true}
    queryName: AgencyFundsQuery
    parameters:
      - {name: user, in: query, required: false, description: Of one user only., schema: {type: string}}
      - {name: kind, in: query, required: false, description: Only those that match., schema: {type: string}}
      - name: from
        in: query
        required: false
        description: Then or later.
        schema: {type: string, format: date-time}
      - {name: until, in: query, required: false, description: Before., schema: {type: string, format: date-time}}
      - {name: before, in: query, required: false, description: The `next` of the page before., schema: {type: string}}
      - name: limit
        in: query
        required: false
        description: The maximum number of results.
        schema: {type: integer, minimum: 1, maximum: 500, default: 50}
    responses:
      200: {description: Done., schema: AgencyFunds}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  listMemberEntries:
    route: GET /api/v1/admin/agency/members/{name}/entries
    summary: List a user's ledger entries
    permission: {zh: 查看用户账目, en: List users' ledger entries, roles: [finance, auditor], scoped: true}
    queryName: AgencyEntryQuery
    parameters:
      - {name: name, in: path, required: true, description: A username., schema: {type: string}}
      - {name: before, in: query, required: false, description: The `next` of the page before., schema: {type: string}}
      - name: limit
        in: query
        required: false
        description: The maximum number of results.
        schema: {type: integer, minimum: 1, maximum: 500, default: 50}
      - name: from
        in: query
        required: false
        description: Then or later.
        schema: {type: string, format: date-time}
      - {name: until, in: query, required: false, description: Before., schema: {type: string, format: date-time}}
      - name: type
        in: query
        required: false
        description: Only entries of tasks of this type.
        schema:
          type: string
          enum: [query_av, book_pnr, extract_pnr, cancel_passenger, cancel_pnr, issue_ticket, extract_ticket_no, authorize_pnr, change_ticket]
      - name: terminal
        in: query
        required: false
        description: Only entries of tasks that ended at this terminal (a terminal_id). Holds are left out.
        schema: {type: string}
    responses:
      200: {description: Done., schema: AgencyEntries}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  listMemberDays:
    route: GET /api/v1/admin/agency/members/{name}/days
    summary: List a user's daily balances
    permission: {zh: 查看用户每日余额, en: List users' daily balances, roles: [finance, auditor], scoped: true}
    queryName: AgencyDaysQuery
    parameters:
      - {name: name, in: path, required: true, description: A username., schema: {type: string}}
      - {name: from, in: query, required: true, description: The first day., schema: {type: string, format: date}}
      - {name: until, in: query, required: true, description: The last day., schema: {type: string, format: date}}
    responses:
      200: {description: Done., schema: AgencyDays}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  listMemberCalls:
    route: GET /api/v1/admin/agency/calls
    summary: List users' recent API calls
    permission: {zh: 查看接口调用日志, en: List users' API calls, roles: [support, auditor], scoped: true}
    queryName: AgencyCallQuery
    parameters:
      - {name: user, in: query, required: false, description: Of one user only., schema: {type: string}}
      - {name: before, in: query, required: false, description: The `next` of the page before., schema: {type: string}}
      - name: limit
        in: query
        required: false
        description: The maximum number of results.
        schema: {type: integer, minimum: 1, maximum: 500, default: 50}
      - {name: key, in: query, required: false, description: A key_id., schema: {type: string}}
      - name: operation
        in: query
        required: false
        description: The end of the path, such as `book_pnr`.
        schema: {type: string}
      - {name: request_id, in: query, required: false, description: The caller's requestId., schema: {type: string}}
      - name: outcome
        in: query
        required: false
        description: Only those that were accepted, or refused.
        schema: {type: string, enum: [ok, refused]}
      - name: from
        in: query
        required: false
        description: From this time on.
        schema: {type: string, format: date-time}
      - name: until
        in: query
        required: false
        description: Before this time.
        schema: {type: string, format: date-time}
    responses:
      200: {description: Done., schema: AgencyCalls}
    errors: [Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

schemas:
  AgencyMembers:
    type: object
    required: [members, total, waiting, next]
    properties:
      members: {type: array, items: {$ref: AgencyMembership}}
      total: {type: integer, description: Matches on all pages.}
      waiting: {type: integer, description: "Applicants, whatever the filters."}
      next: {type: [string, "null"]}

  AgencyFundsChange:
    type: object
    required: [kind, amount, remark]
    properties:
      kind: {type: string, enum: [recharge, deduction, refund, correction]}
      amount:
        type: string
        pattern: ^-?[0-9]+(\.[0-9]{1,4})?$
        description: 'Agency money, with four decimals: "12.3400".'
        x-max-bytes: 160
      remark: {type: string, minLength: 1, maxLength: 500, x-max-bytes: 500}
      task_id: {type: string}

  AgencyBalance:
    type: object
    required: [user, balance, held]
    properties:
      currency: {type: string, description: The ISO 4217 code of the amounts.}
      user: {type: string}
      balance:
        type: string
        pattern: ^-?[0-9]+(\.[0-9]{1,4})?$
        description: 'Agency money, with four decimals: "12.3400".'
      held:
        type: string
        pattern: ^-?[0-9]+(\.[0-9]{1,4})?$
        description: 'Agency money, with four decimals: "12.3400".'

  AgencyMemberWish:
    type: object
    properties:
      scope: {type: string, x-max-bytes: 160}
      status: {type: string, enum: [waiting, active, disabled]}
      types:
        type: array
        items:
          type: string
          enum: [query_av, book_pnr, extract_pnr, cancel_passenger, cancel_pnr, issue_ticket, extract_ticket_no, authorize_pnr, change_ticket]
        maxItems: 9
        x-unindexed: true
      granted:
        type: boolean
        description: The membership itself grants `types`. Otherwise each type also needs a role with its permission.
      share: {type: integer, minimum: 1, maximum: 100, description: "Of the terminals, where users compete."}
      credit:
        type: string
        pattern: ^-?[0-9]+(\.[0-9]{1,4})?$
        description: 'Agency money, with four decimals: "12.3400".'
        x-max-bytes: 160
      low_balance:
        type: string
        pattern: ^-?[0-9]+(\.[0-9]{1,4})?$
        description: 'Agency money, with four decimals: "12.3400".'
        x-max-bytes: 160

  AgencyMemberDetail:
    type: object
    x-extends: AgencyMembership
    required: [office_grants, terminals, within_reach, controls_account]
    properties:
      email: {type: string, description: Only for callers with `putMember`. Empty if there is none.}
      email_confirmed: {type: boolean, description: Present with `email`.}
      last_sign_in_address:
        type: string
        description: Only for callers with `putMember`. Empty if unknown or older than 180 days.
      office_grants:
        type: array
        description: Includes suspended and expired grants.
        items:
          type: object
          required: [office, until, suspended]
          properties:
            office: {type: string}
            until: {type: [string, "null"], format: date-time}
            suspended: {type: boolean}
      terminals:
        type: array
        description: The terminals that are assigned to the user.
        items:
          type: object
          required: [terminal_id, office, pid, reserved]
          properties:
            terminal_id: {type: string}
            office: {type: string}
            pid: {type: string}
            reserved: {type: boolean, description: "They are its user, and not only its administrator."}
      within_reach:
        type: boolean
        description: The user is not the caller, and has no role, office or operation beyond the caller's. Needed to disable, delete or reset.
      controls_account: {type: boolean, description: "The caller may reset the password, and disabling also stops sign-in."}

  AgencyMemberContact:
    type: object
    properties:
      <<: &contact
        name: {type: string, description: Up to 64 characters., x-max-bytes: 512, x-empty: allowed}
        company: {type: string, description: Up to 64 characters., x-max-bytes: 512, x-empty: allowed}
        phone: {type: string, description: "With its country code, unless it is of the operator's country (in China, a mobile number).", x-max-bytes: 160, x-empty: allowed}
      email: {type: string, x-max-bytes: 1024, x-empty: allowed}

  NewAgencyMember:
    type: object
    required: [username, password]
    properties:
      username: {type: string, description: "3 to 64 letters, digits, `.`, `_` and `-`.", x-unchecked: [required, type]}
      password: {type: string, description: 8 to 128 characters., x-unchecked: [required, type]}
      email: {type: string, x-unchecked: [type]}
      language: {type: string, description: Of emails; `zh` by default., enum: [zh, en]}
      scope: {type: string, description: The part that the user belongs to; by default the caller's., x-max-bytes: 160}
      types:
        type: array
        items:
          type: string
          enum: [query_av, book_pnr, extract_pnr, cancel_passenger, cancel_pnr, issue_ticket, extract_ticket_no, authorize_pnr, change_ticket]
        description: All by default.
        maxItems: 9
        x-unindexed: true
      offices: {type: array, maxItems: 200, items: {type: string}, description: Offices to grant., x-unindexed: true}
      administrator: {type: boolean, description: Also grants the role `administrator` within `scope`.}
      <<: *contact

  AgencyMemberApproval:
    type: object
    properties:
      scope: {type: string, description: The part that the user belongs to., x-max-bytes: 160}
      types:
        type: array
        items:
          type: string
          enum: [query_av, book_pnr, extract_pnr, cancel_passenger, cancel_pnr, issue_ticket, extract_ticket_no, authorize_pnr, change_ticket]
        maxItems: 9
        x-unindexed: true
      offices: {type: array, maxItems: 200, items: {type: string}, description: Offices to grant., x-unindexed: true}

  AgencyMemberStatus:
    type: object
    required: [status]
    properties:
      status: {type: string, enum: [active, disabled]}

  AgencyPasswordReset:
    type: object
    required: [token, expires_at]
    properties:
      token: {type: string}
      expires_at: {type: string, format: date-time}
