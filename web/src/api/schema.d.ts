// Generated from openapi/chepiao.json by `npm run generate:api`.

export interface paths {
    "/api": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the API documentation as a web page */
        get: operations["getApiPage"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/authorize_pnr": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Let another office read a booking */
        post: operations["authorizePnr"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/book_pnr": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Book */
        post: operations["bookPnr"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/cancel_passenger": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Cancel passengers of a booking */
        post: operations["cancelPassenger"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/cancel_pnr": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Cancel a booking */
        post: operations["cancelPnr"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/extract_pnr": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Read a booking */
        post: operations["extractPnr"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/extract_ticket_no": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Ticket numbers of a booking */
        post: operations["extractTicketNo"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/get_task": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Poll for tasks as a terminal */
        post: operations["giveTask"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/issue_ticket": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Issue tickets */
        post: operations["issueTicket"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/query_av": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Query availability */
        post: operations["queryAv"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/report_result": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Report a task's result */
        post: operations["reportResult"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/style.css": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the style sheet of the API documentation */
        get: operations["getApiStyle"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/task_status": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get a task's status */
        get: operations["getTaskStatus"];
        put?: never;
        /**
         * Get a task's status
         * @description With `offset` it returns a part of the result instead: docs/agencies/api-and-signing.md.
         */
        post: operations["askTaskStatus"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/accounts": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Create an account
         * @description The same key and body get the same response. After a restart, a repeated request is recognised by its username and password.
         */
        post: operations["createAccount"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/announcements": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List announcements
         * @description Those whose whole audience is within my reach.
         */
        get: operations["listAgencyAnnouncements"];
        put?: never;
        /**
         * Publish an announcement
         * @description It reaches the inboxes of the active users and the agency staff in its scope. An author's newest 100 are kept, for 180 days.
         */
        post: operations["publishAgencyAnnouncement"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/announcements/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /**
         * Withdraw an announcement
         * @description It disappears from all inboxes. Emails that were sent stay sent.
         */
        delete: operations["withdrawAgencyAnnouncement"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/callbacks": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List users' callbacks */
        get: operations["listMemberCallbacks"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/callbacks/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get a callback with all its attempts */
        get: operations["getMemberCallback"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/callbacks/{id}/replay": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Resend a callback */
        post: operations["replayMemberCallback"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/calls": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List users' recent API calls */
        get: operations["listMemberCalls"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/endpoints": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Users' failing callback addresses */
        get: operations["listMemberEndpoints"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/events": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Stream changes to the tasks and terminals that I administer
         * @description Server-sent events `reset`, `task` and `terminal`. On each, reload the data concerned. The id is a position in the journal.
         */
        get: operations["watchAgencyTasks"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/exports/{name}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Export users' tasks or ledgers
         * @description Takes the same filters as the corresponding list. Each user can run one export at a time.
         */
        get: operations["exportAgencyTable"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/funds": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List top-ups and deductions */
        get: operations["listMemberFunds"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/keys/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /** Change a user's API key */
        put: operations["changeMemberKey"];
        post?: never;
        /** Delete a user's API key */
        delete: operations["dropMemberKey"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/keys/{id}/secret": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Replace the secret of a user's API key
         * @description The secret is shown once.
         */
        post: operations["renewMemberSecret"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/keys/{id}/test-callback": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Send a test callback for a user's API key
         * @description Sends one signed callback with `test: true`, under the rules of real callbacks, and waits up to 15 seconds. A failed delivery is a result, not an error. Ten tests a minute per account.
         */
        post: operations["testMemberCallback"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/members": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List agency users
         * @description Without `limit` and `before`: all matches, oldest first. With either: one page, newest first.
         */
        get: operations["listMembers"];
        put?: never;
        /**
         * Create a user
         * @description Creates an account and an active membership that may submit `types` without a role. The caller must hold everything that is granted (`not_allowed`). A repeated call is refused with `username_taken`.
         */
        post: operations["addMember"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/members/{name}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * View a user
         * @description Another part's user is reported as not found.
         */
        get: operations["getMember"];
        /**
         * Approve or change a user
         * @description What is left out stays as it is.
         */
        put: operations["putMember"];
        post?: never;
        /**
         * Delete a user
         * @description Erases the membership, API keys, schedules and task contents. An account from `addMember` is erased too; any other account stays. Tasks and ledger entries stay without the username. Refused while tasks are unfinished (`member_has_tasks`), the balance is not zero (`member_has_funds`) or a shop order is open (`journeys_ahead`). Refused for one's own account (`own_account`) and for a user with a role, office or operation beyond the caller's (`more_privileged_account`).
         */
        delete: operations["deleteMember"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/members/{name}/approval": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Approve an applicant
         * @description Activates the membership and grants `types` and `offices`. What is left out stays as it is. A disabled user stays disabled.
         */
        post: operations["approveMember"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/members/{name}/callback-replays": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Resend a user's callbacks of a period
         * @description Those that were not delivered, of tasks that ended within it.
         */
        post: operations["replayMemberCallbacks"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/members/{name}/days": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List a user's daily balances */
        get: operations["listMemberDays"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/members/{name}/endpoints/enable": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Enable a user's callback address again */
        post: operations["enableMemberEndpoint"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/members/{name}/entries": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List a user's ledger entries */
        get: operations["listMemberEntries"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/members/{name}/funds": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Top up, deduct, refund or correct a balance
         * @description Not for oneself.
         */
        post: operations["changeFunds"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/members/{name}/keys": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List a user's API keys */
        get: operations["listMemberKeys"];
        put?: never;
        /** Create an API key for a user */
        post: operations["addMemberKey"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/members/{name}/password-reset": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Reset a user's password
         * @description Voids the password, ends all sessions and returns a token once. The user sets a new password at `/agency/recover#TOKEN` within 24 hours. An account that is not from `addMember` also needs the permission `eraseCustomer` (`account_not_managed`). Refused for one's own account (`own_account`) and for a user with a role, office or operation beyond the caller's (`more_privileged_account`).
         */
        post: operations["resetMemberPassword"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/members/{name}/price-list": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** What each operation costs a user now */
        get: operations["getMemberPriceList"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/members/{name}/status": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /**
         * Disable or enable a user
         * @description API keys and schedules of a disabled user stop at once. If the caller controls the account, its sessions end too and it cannot sign in. Refused for one's own account (`own_account`) and for a user with a role, office or operation beyond the caller's (`more_privileged_account`).
         */
        put: operations["setMemberStatus"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/offices": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List offices */
        get: operations["listOffices"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/offices/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /**
         * Create or change an office
         * @description What is left out stays as it is.
         */
        put: operations["putOffice"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/offices/{id}/pnrs/{name}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the owner of a PNR */
        get: operations["getPnrOwner"];
        /** Reassign or share a PNR */
        put: operations["assignPnr"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/offices/{id}/users": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List an office's users */
        get: operations["listOfficeUsers"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/offices/{id}/users/{name}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /** Grant a user access to an office */
        put: operations["grantOffice"];
        post?: never;
        /** Revoke a user's access to an office */
        delete: operations["takeOffice"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/operations": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * The agency operation log
         * @description The agency entries of the audit log that were made by the users and staff within my reach.
         */
        get: operations["listAgencyOperations"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/prices": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List task prices */
        get: operations["listPrices"];
        put?: never;
        /** Add a task price */
        post: operations["addPrice"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/prices/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /** Change a task price */
        put: operations["changePrice"];
        post?: never;
        /** Delete a task price */
        delete: operations["dropPrice"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/settings": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List agency settings */
        get: operations["listAgencySettings"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/settings/{name}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /** Change an agency setting */
        put: operations["setAgencySetting"];
        post?: never;
        /** Reset an agency setting to its inherited value */
        delete: operations["clearAgencySetting"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/statistics": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get task statistics
         * @description Over tasks of users that one administers, and those that were done in one's offices.
         */
        get: operations["getAgencyStatistics"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/summary": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** A summary of the tasks, terminals, users and callbacks that one administers */
        get: operations["getAgencyDashboard"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/task-batches": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Cancel, retry, reassign or prioritise up to 100 tasks
         * @description Each task needs the permission of the single action, and gets a result of its own. A retry is refused for a write that may have been carried out.
         */
        post: operations["runAgencyTaskBatch"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/tasks": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List the tasks of the users and offices that I administer */
        get: operations["listAgencyTasks"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/tasks/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get a task with its result and history */
        get: operations["getAgencyTask"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/tasks/{id}/cancel": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Cancel a task */
        post: operations["cancelAgencyTask"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/tasks/{id}/move": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Reassign a task */
        post: operations["moveTask"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/tasks/{id}/rank": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Change a task's priority */
        post: operations["rankTask"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/tasks/{id}/result": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Download a task's result in parts */
        get: operations["getAgencyTaskResult"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/tasks/{id}/retry": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Retry a task
         * @description Submits a failed or expired task again for its user, unchanged and at no higher price, and returns the new task. While that task is open, or once it is done, it is returned again. A task that its user cancelled cannot be retried.
         */
        post: operations["retryTask"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/tasks/{id}/settle": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Resolve a task whose outcome is unknown */
        post: operations["settleTask"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/terminal-events": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Status changes of terminals */
        get: operations["listTerminalEvents"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/terminals": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List terminals
         * @description In order of id. Without `limit`, all terminals that match.
         */
        get: operations["listTerminals"];
        put?: never;
        /** Add a terminal */
        post: operations["addTerminal"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/terminals/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get a terminal with its queue, tasks and bookings */
        get: operations["getTerminal"];
        /**
         * Change a terminal
         * @description What is left out stays as it is.
         */
        put: operations["changeTerminal"];
        post?: never;
        /**
         * Delete a terminal
         * @description Refused with `terminal_has_tasks` while it has unfinished tasks. Its secret and screens are deleted and its PID is free again. Its tasks keep their history.
         */
        delete: operations["deleteTerminal"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/terminals/{id}/history": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List a terminal's status changes */
        get: operations["listTerminalHistory"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/terminals/{id}/invitation": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Create an enrolment code for a terminal */
        post: operations["inviteTerminal"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/terminals/{id}/pnrs": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List the PNRs that a terminal produced or ticketed */
        get: operations["listTerminalPnrs"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/terminals/{id}/screens": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get a terminal's latest screens */
        get: operations["getTerminalScreens"];
        put?: never;
        /** Ask a terminal for its screen */
        post: operations["askForScreen"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/terminals/{id}/screens/{name}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Download a terminal's screenshot */
        get: operations["getScreenImage"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/terminals/{id}/secret": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Create a terminal's secret
         * @description For programs that do not enrol. The secret is shown once, and the previous one stops working.
         */
        post: operations["createTerminalSecret"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/agency/terminals/{id}/watch": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /** Subscribe to a terminal's offline alerts */
        put: operations["watchTerminal"];
        post?: never;
        /** Unsubscribe from a terminal's offline alerts */
        delete: operations["unwatchTerminal"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/balances/{name}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get an account's balance */
        get: operations["getAnyBalance"];
        /**
         * Top up or pay out an account's balance
         * @description Refused with `quote_outdated` if the balance has changed since it was read. Not allowed for the caller's own account.
         */
        put: operations["setBalance"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/bookings/{reference}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get any booking
         * @description Passenger names are masked. The access is audited.
         */
        get: operations["getAnyBooking"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/bookings/{reference}/change-quotes": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Quote a change of any journey
         * @description A quote is valid only for the caller. Refused for the caller's own booking: `own_order`.
         */
        post: operations["quoteAnyBookingChange"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/bookings/{reference}/changes": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Change a journey of any booking
         * @description Cash is paid out as for one order at the counter. Refused for the caller's own booking: `own_order`.
         */
        post: operations["changeAnyBooking"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/bookings/{reference}/journeys/{journey_id}/alternatives": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Find other routes for a journey of any booking
         * @description A quote is valid only for the caller. Refused for the caller's own booking: `own_order`.
         */
        get: operations["listAnyAlternatives"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/bookings/{reference}/refund-quotes": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Quote a refund of any booking
         * @description A quote is valid only for the caller. Refused for the caller's own booking: `own_order`.
         */
        post: operations["quoteAnyBookingRefund"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/bookings/{reference}/refunds": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Refund tickets of any booking, with the fee of their rules
         * @description Cash is paid out as for one order at the counter. Refused for the caller's own booking: `own_order`.
         */
        post: operations["refundAnyBooking"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/cash-reconciliation": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Reconcile the ledger's cash with the shifts, by day
         * @description Covers at most 366 days.
         */
        get: operations["getCashReconciliation"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/catalog/drafts": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List catalog drafts */
        get: operations["listDrafts"];
        put?: never;
        /** Create a catalog draft */
        post: operations["createDraft"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/catalog/drafts/{draft}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get a draft */
        get: operations["getDraft"];
        put?: never;
        post?: never;
        /** Delete a draft */
        delete: operations["deleteDraft"];
        options?: never;
        head?: never;
        /** Change the name or comment of a draft */
        patch: operations["renameDraft"];
        trace?: never;
    };
    "/api/v1/admin/catalog/drafts/{draft}/{collection}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get a list or a document of a draft */
        get: operations["getDraftCollection"];
        /** Replace a document of a draft */
        put: operations["putDraftDocument"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/catalog/drafts/{draft}/{collection}/{key}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get an entity of a draft */
        get: operations["getDraftEntity"];
        /** Create or replace an entity of a draft */
        put: operations["putDraftEntity"];
        post?: never;
        /** Delete an entity of a draft */
        delete: operations["deleteDraftEntity"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/catalog/drafts/{draft}/activation": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Activate a draft, now or at a set time */
        post: operations["activateDraft"];
        /** Cancel the scheduled activation of a draft */
        delete: operations["cancelDraftActivation"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/catalog/drafts/{draft}/changes": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List the edits of a draft */
        get: operations["listDraftChanges"];
        put?: never;
        post?: never;
        /** Discard an edit of a draft */
        delete: operations["discardDraftChange"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/catalog/drafts/{draft}/diagram": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get the time-distance diagram of a line
         * @description The line is given by a service, or by two stations.
         */
        get: operations["getDraftDiagram"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/catalog/drafts/{draft}/difference": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Compare a draft with the version in force */
        get: operations["getDraftDifference"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/catalog/drafts/{draft}/edits": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Edit several entities of a draft at once
         * @description Makes all of the edits, in order, or none. The refusal of an edit has its position in `index`.
         */
        post: operations["editDraftEntities"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/catalog/drafts/{draft}/feed": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get the full import report of a draft
         * @description Imports the feed again, and lists up to 10,000 findings of each kind.
         */
        get: operations["getDraftFeedReport"];
        /**
         * Upload a feed into a draft
         * @description A zip archive of at most 64 MiB. It is imported in the background: the draft shows `progress`, and then `feed.report` or `failure`. `If-Match` is needed to replace a feed.
         */
        put: operations["uploadDraftFeed"];
        post?: never;
        /** Remove the feed of a draft */
        delete: operations["deleteDraftFeed"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/catalog/drafts/{draft}/impact": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the impact of a draft on sold tickets */
        get: operations["getDraftImpact"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/catalog/drafts/{draft}/price-test": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Price a journey in a draft and in the catalog in force
         * @description Uses the fare code of real sales, and sells nothing. It also gives the cost of a refund, and of a change to the same service on another day.
         */
        get: operations["testPrice"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/catalog/drafts/{draft}/services/{key}/fares": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get the fares between the stations of a service
         * @description For one class, and the first 60 stations.
         */
        get: operations["getFareMatrix"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/catalog/drafts/{draft}/services/{key}/stops": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the stops of a service in a draft */
        get: operations["getDraftStops"];
        /** Replace the stops of a service in a draft */
        put: operations["putDraftStops"];
        /** Add a stop in a draft */
        post: operations["addDraftStop"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/catalog/drafts/{draft}/services/{key}/stops/{index}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /** Change a stop in a draft */
        put: operations["putDraftStop"];
        post?: never;
        /** Delete a stop in a draft */
        delete: operations["deleteDraftStop"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/catalog/drafts/{draft}/station-matches": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Find the stations of a draft by name
         * @description Matches whole codes and names, in any case and width.
         */
        get: operations["matchDraftStations"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/catalog/settings": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get the settings with their defaults and bounds
         * @description The operator's details, invoice terms and selling settings of the catalog in force.
         */
        get: operations["getOperatorSettings"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        /**
         * Change settings
         * @description Activates a catalog version that differs only in these settings. Drafts are not touched. A refused value is `invalid_field`, with the name of its setting in `field`.
         */
        patch: operations["changeOperatorSettings"];
        trace?: never;
    };
    "/api/v1/admin/catalog/settings/history": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List the changes of settings
         * @description Newest first, including those that drafts, imports and rollbacks made.
         */
        get: operations["getSettingsHistory"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/catalog/versions": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List catalog versions */
        get: operations["listCatalogVersions"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/catalog/versions/{n}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get a catalog version */
        get: operations["getCatalogVersion"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/catalog/versions/{n}/difference": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Compare two catalog versions */
        get: operations["compareCatalogVersions"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/catalog/versions/{n}/export": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * A catalog version in the native format
         * @description `chepiao import native` reads the archive. See docs/reference/timetable-format.md.
         */
        get: operations["exportCatalogVersion"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/catalog/versions/{n}/rollback": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Activate a new version with the content of this one
         * @description Classes that were added since stay, and so do after-sale rules that have come into force. If tickets would lose their place and `on_conflict` is `refuse`, the answer is `catalog_conflict` with the `impact`.
         */
        post: operations["rollBackCatalog"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/clients": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List API clients
         * @description Programs that act on their own behalf. All their permissions come from roles (`PUT /api/v1/admin/grants` with the client as `username`), including those that customers have by default.
         */
        get: operations["listClients"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/clients/{name}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /**
         * Create an API client, or replace its secret
         * @description The secret is shown once. The previous secret and its tokens stop working. Refused for a client with more permissions than the caller.
         */
        put: operations["putClient"];
        post?: never;
        /**
         * Remove an API client
         * @description Its tokens and roles are gone at once. Its orders stay.
         */
        delete: operations["deleteClient"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/closed-days": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List the ledger's daily closing balances, latest first
         * @description Double entry: each day's balances sum to zero. Days without transactions are left out.
         */
        get: operations["getClosedDays"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/closed-days.csv": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Export the daily closing balances as CSV */
        get: operations["getClosedDaysCsv"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/cluster": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** The cluster's leader, nodes and standbys */
        get: operations["getCluster"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/counter/orders": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Hold seats for a walk-in
         * @description The order belongs to a new guest account and has the sales channel `counter`. Take the money with `POST /api/v1/admin/orders/{id}/payments`. During a sale with a waiting room the caller needs an admission of their own.
         */
        post: operations["createCounterOrder"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/counter/orders/{id}/cancel": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Cancel an unpaid counter sale or change
         * @description Any other order is refused as `not_counter_order`. Refused for the caller's own order: `own_order`.
         */
        post: operations["cancelCounterOrder"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/counter/orders/{id}/cash": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the cash taken, paid out and due for an order */
        get: operations["getOrderCash"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/counter/orders/{id}/change-quotes": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Quote a change of any order
         * @description The quote is valid only for the caller. Refused for the caller's own order: `own_order`.
         */
        post: operations["quoteAnyChange"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/counter/orders/{id}/changes": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Change tickets of any order
         * @description If the change costs more, the new order is RESERVED until its `due` is paid, and the old tickets stay valid until then. Cash that is due back is paid out in the same step; other payments go back the way they came. After `cash_not_up_to_date` the tickets may already be gone: repeat the request with the same key to get the amount. Refused for the caller's own order: `own_order`.
         */
        post: operations["changeAnyOrder"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/counter/orders/{id}/payouts": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Pay out the cash that is due back for an order
         * @description Settles every payout of a cash payment for any order of this order's booking. Each is paid once: the same key gets the same amount again, and another key gets 0. Refused for the caller's own order: `own_order`. Needs a shift that the caller opened: `shift_required`.
         */
        post: operations["payOutCash"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/counter/orders/{id}/refund-quotes": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Quote a refund of any order
         * @description The quote is valid only for the caller. Refused for the caller's own order: `own_order`.
         */
        post: operations["quoteAnyRefund"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/counter/orders/{id}/refunds": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Refund tickets of any order, with the fee of its rules
         * @description Cash that is due back is paid out in the same step; other payments go back the way they came. After `cash_not_up_to_date` the tickets may already be gone: repeat the request with the same key to get the amount. Refused for the caller's own order: `own_order`.
         */
        post: operations["refundAnyOrder"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/counter/orders/{id}/tickets.pdf": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Print the tickets and cash receipt of any order
         * @description An order with neither a usable ticket nor cash is refused as `unknown_ticket`.
         */
        get: operations["printTickets"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/counter/shifts": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List the caller's cash shifts */
        get: operations["listOwnShifts"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/customer-export": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Export the customer list
         * @description Refused with `invalid_field` (`from`) beyond 1,000,000 rows or 64 MB; export shorter periods then.
         */
        get: operations["exportCustomers"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/customer-searches": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Search for customers
         * @description Finds a whole name, document number, email, phone, username or account id. The audit log records whose rows were shown, but not the text.
         */
        post: operations["searchCustomers"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/customers": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List customers
         * @description Registered accounts, staff included, and walk-in guests. The audit log records whose rows were shown.
         */
        get: operations["listCustomers"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/customers/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * View a customer
         * @description The access is logged.
         */
        get: operations["getCustomer"];
        put?: never;
        post?: never;
        /**
         * Erase a customer
         * @description Erases the account, its contact details, travellers, watch jobs and order notes. Orders and invoices stay. Refused while an order is open (`journeys_ahead`) and for staff and API clients (`account_has_role`). Refused for one's own account (`own_account`), the last administrator (`last_administrator`) and an account with permissions that the caller lacks (`more_privileged_account`).
         */
        delete: operations["eraseCustomer"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/customers/{id}/data": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Export one customer's data
         * @description The file that the customer gets from `/api/v1/me/data`. The access is logged.
         */
        get: operations["exportCustomerData"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/customers/{id}/status": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /**
         * Disable or enable a customer
         * @description Disabling ends the account's sessions, refuses sign-in with `account_disabled`, pauses its watch jobs and stops its API keys. Its tickets stay valid. Refused for one's own account (`own_account`), the last administrator (`last_administrator`) and an account with permissions that the caller lacks (`more_privileged_account`).
         */
        put: operations["setCustomerStatus"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/dashboard": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Today's sales, the next departures, failures and system health
         * @description Each part is present only if the caller may see the list behind it. It is meant to be polled: the audit log gets one entry an hour for each caller and address.
         */
        get: operations["getDashboard"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/departures": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List departures with their state and load
         * @description Past days are included. A departure that was sold or changed is shown as it was recorded, even if the catalog no longer has it. All others come from the timetable in force.
         */
        get: operations["listDepartures"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/departures/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get a departure's operating status */
        get: operations["getRun"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/departures/{id}/block": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Withhold seats from sale
         * @description A named seat that is held or sold is refused with `seat_taken`, and nothing is blocked. Of a whole coach, what is free is blocked and tickets stay valid.
         */
        post: operations["blockSeats"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/departures/{id}/boarding": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get the boarding list of a departure
         * @description For a gate that may go offline: with this list and the public key it can validate tickets itself, and report the check-ins later.
         */
        get: operations["getBoarding"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/departures/{id}/cancel": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Cancel a departure
         * @description Passengers are moved or refunded in full, and all are notified. A repeated request is refused as `already_cancelled`.
         */
        post: operations["cancelRun"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/departures/{id}/chart": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get who sits where on a departure
         * @description Seats, tickets, blocks, quotas and waitlist of an open or past departure. It holds no personal data.
         */
        get: operations["getDepartureChart"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/departures/{id}/close": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Stop selling a departure
         * @description Tickets and holds stay valid.
         */
        post: operations["closeRunSales"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/departures/{id}/copy": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Add an extra departure
         * @description A copy of this departure at another time, on sale at once. Imports keep it. A second one with the same number and times is refused as `departure_exists`.
         */
        post: operations["copyRun"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/departures/{id}/delay": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Announce a delay
         * @description Passengers are notified from 5 minutes on, and again only when the delay changes substantially. Those who will miss a connection are offered another train. See docs/operations/delays-and-disruptions.md.
         */
        post: operations["delayRun"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/departures/{id}/impact": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Count the passengers that a change would affect
         * @description Without parameters the change is a cancellation. With `formation` the counts are lower bounds. Nothing is changed.
         */
        get: operations["getDepartureImpact"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/departures/{id}/manifest": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Download the crew manifest of a departure
         * @description Sold tickets by coach and seat. The PDF also lists who boards and leaves at each stop. The access is written to the audit log.
         */
        get: operations["getManifest"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/departures/{id}/open": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Sell a departure again
         * @description The waitlist is served first.
         */
        post: operations["openRunSales"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/departures/{id}/passengers": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get the names of a departure's passengers
         * @description The access is written to the audit log.
         */
        get: operations["getDeparturePassengers"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/departures/{id}/platform": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Announce the platform at a station
         * @description Passengers who board there are notified when it replaces another one.
         */
        post: operations["setPlatform"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/departures/{id}/release": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Put blocked seats on sale again
         * @description The waitlist is served first.
         */
        post: operations["releaseSeats"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/departures/{id}/restock": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Change a departure's formation
         * @description Passengers keep their seat if it exists in the new formation. Others get another seat in the same class, with each party together. Anyone left without a seat is moved or refunded in full.
         */
        post: operations["restockRun"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/departures/{id}/shift": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Shift the times of a departure
         * @description By up to six hours, before it leaves. Passengers keep their seats and are notified. The departure may get another id. Imports keep the change.
         */
        post: operations["shiftRun"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/departures/{id}/shorten": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Shorten a departure's route
         * @description Passengers booked beyond the new ends are moved or refunded in full.
         */
        post: operations["shortenRun"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/failed-payments": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Payments that ended without money, and those without a result */
        get: operations["listFailedPayments"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/formations": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List formations */
        get: operations["listFormations"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/grants": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List role grants */
        get: operations["listGrants"];
        /**
         * Grant a role
         * @description A grant cannot exceed the caller's own permissions, scope or expiry. Repeating it changes the expiry.
         */
        put: operations["giveRole"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/grants/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /**
         * Revoke a role
         * @description Callers can revoke only what they could grant. The last permanent administrator cannot be removed (`not_allowed`, field `last_administrator`).
         */
        delete: operations["takeRole"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/jobs": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List daily jobs */
        get: operations["listJobs"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/jobs/{name}/pause": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Pause a daily job */
        post: operations["pauseJob"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/jobs/{name}/resume": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Resume a daily job */
        post: operations["resumeJob"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/jobs/{name}/run": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Run a daily job now */
        post: operations["runJob"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/letters": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List emails and their delivery status, newest first
         * @description An email is retried for three days until the mail server accepts it, or until the code in it expires. Addresses are masked, and the content is never shown.
         */
        get: operations["listLetters"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/letters/{id}/drop": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Discard an email */
        post: operations["dropLetter"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/letters/{id}/retry": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Retry an email now, even one that has failed */
        post: operations["retryLetter"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/logbook": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Read the audit log, newest first
         * @description Every change that staff made or attempted, over HTTP or the command line. Each has two entries: one before it (status 0) with the previous state, and one with the result. Entries are hash-chained; `chepiao verify` detects any that were changed or removed.
         */
        get: operations["getLogbook"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/logbook/checkpoint": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Create an audit log checkpoint
         * @description Store it elsewhere. `chepiao verify --checkpoint` later detects whether any entry up to it was changed or removed, even by someone who has all the keys.
         */
        get: operations["getLogbookCheckpoint"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/order-searches": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Search orders
         * @description Finds orders by reference, order id, ticket number, payment id, barcode, passenger name, document number, email, phone or username. Only whole values match. It is a POST so that the text stays out of URLs. The audit log records the references that were found, and never the text.
         */
        post: operations["searchOrders"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/orders": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List all orders
         * @description The filters combine. The audit log records the references that were shown.
         */
        get: operations["listAnyOrders"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/orders/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get any order
         * @description Passenger names are masked. The access is audited.
         */
        get: operations["getAnyOrder"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/orders/{id}/confirmations": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Resend the confirmation email
         * @description Sends it to the customer's confirmed address, with the booking's valid tickets as a PDF. At most five times in 24 hours for one order. Refusals: `no_valid_tickets`, `email_not_configured`, `no_email_address`, `too_many_resends`.
         */
        post: operations["resendConfirmation"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/orders/{id}/notes": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List the notes on an order
         * @description Notes are encrypted, and are deleted when the customer is erased. The access is audited.
         */
        get: operations["listOrderNotes"];
        put?: never;
        /**
         * Add a note to an order
         * @description An order has at most 200 notes. The text is not written to the audit log.
         */
        post: operations["addOrderNote"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/orders/{id}/notes/{n}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /**
         * Delete a note on an order
         * @description The note cannot be restored.
         */
        delete: operations["deleteOrderNote"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/orders/{id}/passengers": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get an order's passengers, unmasked */
        get: operations["getPassengers"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/orders/{id}/payments": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Take payment for an order at a counter
         * @description `method` is `counter`, and `device` is refused. Not for the clerk's own orders. A clerk without an open shift gets an automatic one.
         */
        post: operations["takeCash"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/orders/{id}/refunds": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Refund tickets without a fee
         * @description Overrides the tickets' rules, until a day after the run. The buyer is notified, and the journal records who did it and why.
         */
        post: operations["waiveFee"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/orders/{id}/timeline": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get the timeline of an order
         * @description What happened to the order, oldest first, with its channel and customer. Of a very long timeline, the last 500 entries. The access is audited.
         */
        get: operations["getOrderTimeline"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/payouts": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List refunds that are due
         * @description Refunds are retried automatically until the provider accepts them; cash refunds wait for staff. A page may be empty although another follows.
         */
        get: operations["listPayouts"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/payouts/{id}/retry": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Retry a refund now */
        post: operations["retryPayout"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/payouts/{id}/settle": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Record a manual refund
         * @description The refund is no longer sent to the provider. Repeating the request has no effect. Refused while the provider has the refund (`refund_under_way`) or may have it (`refund_outcome_unknown`), and for an order of the caller (`own_order`).
         */
        post: operations["settlePayout"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/promo-codes": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List promo codes with their uses
         * @description Newest first.
         */
        get: operations["listPromoCodes"];
        put?: never;
        /**
         * Create a promo code
         * @description Repeating the request changes nothing. Refused as `promo_code_exists` if the code has other terms or is switched off.
         */
        post: operations["createPromoCode"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/promo-codes/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /**
         * Replace the terms of a promo code
         * @description Its uses so far still count, and orders keep their discounts.
         */
        put: operations["editPromoCode"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/promo-codes/{id}/disable": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Switch a promo code off
         * @description New orders cannot use it. Orders that await payment keep their discounts.
         */
        post: operations["disablePromoCode"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/promo-codes/{id}/enable": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Switch a promo code on again
         * @description Its terms and uses are as they were.
         */
        post: operations["enablePromoCode"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/report-schedules": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List the reports that are mailed regularly
         * @description There are at most 100, so the list has no pages.
         */
        get: operations["listReportSchedules"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/report-schedules/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /**
         * Create or replace a report schedule
         * @description The caller becomes its owner, and must be allowed to read the report. The first email covers the current period, and is sent after it has ended.
         */
        put: operations["putReportSchedule"];
        post?: never;
        /** Delete a report schedule */
        delete: operations["deleteReportSchedule"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/report-schedules/{id}/send": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Mail the last ended period now
         * @description The regular emails are not affected. The caller must be allowed to read the report. A repeat of the schedule's latest request, by its Idempotency-Key, sends nothing.
         */
        post: operations["sendScheduledReport"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/reports/channels": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Report sales by channel or payment method
         * @description `totals` has tickets, revenue, orders, gross, refunded and fees. Each request is written to the audit log.
         */
        get: operations["getChannelsReport"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/reports/origin-destination": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Report sales by pair of stations
         * @description `totals` has tickets, refunded_tickets and revenue. Each leg of a journey with changes counts for its own pair. Each request is written to the audit log.
         */
        get: operations["getOriginDestinationReport"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/reports/refunds": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Report refunds and changes
         * @description `totals` has refunded_tickets, refunded, refund_fees, changed_tickets, change_fees, reversals and late_payments. Each request is written to the audit log.
         */
        get: operations["getRefundsReport"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/reports/revenue": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Report revenue and fees as the ledger books them
         * @description `totals` has gross, change_difference, refunded, refund_fees, revenue, change_fees, fees, income and reversals. Each request is written to the audit log.
         */
        get: operations["getRevenueReport"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/reports/sales": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Report tickets and revenue by day of sale
         * @description `totals` has tickets, revenue, orders, sold_tickets, refunded_tickets, changed_tickets, gross, refunded, fees and net_change_tickets. `by=train` takes no channel, method or class. Each request is written to the audit log.
         */
        get: operations["getSalesReport"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/reports/segment-load": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Report the load of departures by day of travel
         * @description `totals` has load_permille, departures, sold_out and tickets. Departures that never had a booking or an operation, and cancelled ones, are left out. With `departure`, the rows are its segments and `totals` has load_permille, peak_permille and seats. Each request is written to the audit log.
         */
        get: operations["getSegmentLoadReport"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/reports/tax": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Report the tax contained in income
         * @description `totals` has income, net and tax, by the rates of the invoice terms. A row is one rate in one period. Each request is written to the audit log.
         */
        get: operations["getTaxReport"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/reports/unmet-demand": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Report waitlist passengers who were not served
         * @description Passengers count on the day their deposit was paid, under their first choice. `totals` has unmet, requested, served, waiting, expired and withdrawn; with a station filter only unmet, requested and waiting. Searches and sold-out refusals are not counted. Each request is written to the audit log.
         */
        get: operations["getUnmetDemandReport"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/roles": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List roles and permissions */
        get: operations["listRoles"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/roles/{name}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /**
         * Create or change a role
         * @description A role cannot include permissions that the caller lacks. The standard roles cannot be changed.
         */
        put: operations["putRole"];
        post?: never;
        /** Delete a role and its grants */
        delete: operations["deleteRole"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/sales": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Schedule an on-sale event with a waiting room
         * @description Until it ends, its departures are sold only to admitted buyers. A repeated request is refused, because the departures already have an event.
         */
        post: operations["announceSale"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/sales/{id}/end": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** End a waiting room and open sales to everyone */
        post: operations["endSale"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/sales/{id}/pace": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Change a waiting room's admission rate */
        post: operations["changeSalePace"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/service-failures": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Failed calls to payment and sign-on providers */
        get: operations["listServiceFailures"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/shifts": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List everybody's cash shifts */
        get: operations["listShifts"];
        put?: never;
        /**
         * Open a cash shift
         * @description From now on the cash that the caller takes or pays out belongs to it. A second open shift is refused as `shift_already_open`.
         */
        post: operations["openShift"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/shifts/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get a cash shift with its running total
         * @description Another clerk's shift also needs the permission `listShifts`.
         */
        get: operations["getShift"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/shifts/{id}/close": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Close the caller's cash shift
         * @description Refused as `cash_not_up_to_date` while the reporting store is behind the journal.
         */
        post: operations["closeShift"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/shifts/{id}/force-close": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Close anybody's cash shift
         * @description For a shift that its clerk left open. Refused as `cash_not_up_to_date` while the reporting store is behind the journal.
         */
        post: operations["closeAnyShift"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/shifts/{id}/movements": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List the cash movements of a shift
         * @description Another clerk's shift also needs the permission `listShifts`.
         */
        get: operations["listShiftMovements"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/shifts/{id}/report.pdf": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Print a shift report
         * @description On A4 it also lists the last 2,000 movements. Another clerk's shift also needs the permission `listShifts`.
         */
        get: operations["printShiftReport"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/shop/appearance": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        /**
         * Change the shop's colour, logo and app icons
         * @description A member that is absent keeps its value, and null restores the default. If-Match takes `appearance.etag` of `GET /api/v1/shop`.
         */
        patch: operations["changeShopAppearance"];
        trace?: never;
    };
    "/api/v1/admin/shop/pages/{name}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /**
         * Create or replace a page
         * @description It is public at once. A shop has at most 50 help pages.
         */
        put: operations["putShopPage"];
        post?: never;
        /** Delete a page */
        delete: operations["deleteShopPage"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/shop/palette": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the colours that the shop would derive from one */
        get: operations["previewShopPalette"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/train-searches": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Search trains by number
         * @description Up to five train numbers of the timetable in force that begin with the text, shortest first. It is a POST because the console's search box sends whatever is typed, which may be personal data.
         */
        post: operations["searchTrains"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/watched": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List accounts flagged as automated */
        get: operations["listWatched"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/admin/watched/{id}/excuse": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Clear an account's flag for a day */
        post: operations["excuseAccount"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/agency/callback-replays": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Resend the callbacks of a period
         * @description Those that were not delivered, of tasks that ended within it.
         */
        post: operations["replayCallbacks"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/agency/callbacks": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List my callbacks */
        get: operations["listCallbacks"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/agency/callbacks/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get a callback with all its attempts */
        get: operations["getCallback"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/agency/callbacks/{id}/replay": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Resend a callback */
        post: operations["replayCallback"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/agency/calls": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List my recent API calls
         * @description The newest 5,000 calls of each key, for half a year at most.
         */
        get: operations["listCalls"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/agency/days": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List my daily balances */
        get: operations["listDays"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/agency/endpoints": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List my failing callback addresses */
        get: operations["listEndpoints"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/agency/endpoints/enable": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Re-enable a callback address */
        post: operations["enableEndpoint"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/agency/entries": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List my ledger entries */
        get: operations["listEntries"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/agency/events": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Stream changes to my tasks, balance, notifications and terminals
         * @description Server-sent events `reset`, `task`, `terminal`, `money` and `inbox`. On each, reload the data concerned. The id is a position in the journal.
         */
        get: operations["watchTasks"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/agency/exports/{name}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Export my tasks or ledger
         * @description Takes the same filters as the corresponding list. Each user can run one export at a time.
         */
        get: operations["exportTable"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/agency/funds": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List my top-ups and deductions */
        get: operations["listFunds"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/agency/keys": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List my API keys */
        get: operations["listKeys"];
        put?: never;
        /**
         * Create an API key
         * @description Its secrets are shown once.
         */
        post: operations["addKey"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/agency/keys/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /**
         * Change an API key
         * @description What is left out stays as it is.
         */
        put: operations["changeKey"];
        post?: never;
        /** Delete an API key */
        delete: operations["dropKey"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/agency/keys/{id}/secret": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Replace an API key's secret
         * @description The secret is shown once.
         */
        post: operations["renewSecret"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/agency/keys/{id}/test-callback": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Send a test callback
         * @description Sends one signed callback with `test: true`, under the rules of real callbacks, and waits up to 15 seconds. A failed delivery is a result, not an error. Ten tests a minute per account.
         */
        post: operations["testCallback"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/agency/me": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get my agency account */
        get: operations["getMembership"];
        put?: never;
        /** Apply for an agency account */
        post: operations["joinAgencies"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/agency/notice-preferences": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** My notification preferences */
        get: operations["getNoticePreferences"];
        /**
         * Change my notification preferences
         * @description Kinds that are left out do not change. A required kind cannot be taken off the page.
         */
        put: operations["setNoticePreferences"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/agency/notices": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List notifications about my tasks */
        get: operations["listTaskNotices"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/agency/notices/read": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Mark notifications as read */
        post: operations["readTaskNotices"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/agency/operations": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * My operation log
         * @description My agency entries of the audit log.
         */
        get: operations["listOwnOperations"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/agency/price-list": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** What each operation costs me now */
        get: operations["getPriceList"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/agency/schedules": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List my task schedules */
        get: operations["listSchedules"];
        put?: never;
        /** Create a task schedule */
        post: operations["addSchedule"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/agency/schedules/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /** Change a schedule */
        put: operations["changeSchedule"];
        post?: never;
        /** Delete a task schedule */
        delete: operations["dropSchedule"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/agency/signature-checks": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Debug a request signature
         * @description Only for the caller's own API keys. It has no side effects.
         */
        post: operations["checkSignature"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/agency/statistics": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get my task statistics */
        get: operations["getStatistics"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/agency/summary": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** A summary of my tasks, balance, terminals and callbacks */
        get: operations["getTaskDashboard"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/agency/task-batches": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Cancel or retry up to 100 of my tasks
         * @description Each task needs the permission of the single action, and gets a result of its own. A retry is refused for a write that may have been carried out.
         */
        post: operations["runTaskBatch"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/agency/terminal-events": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Status changes of the terminals in my offices */
        get: operations["listOwnTerminalEvents"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/agency/top-ups": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Ways to top up, and my open top-ups */
        get: operations["listTopUps"];
        put?: never;
        /**
         * Top up my balance online
         * @description For active members. The balance is credited when the provider confirms the payment. The same key gives the same top-up.
         */
        post: operations["createTopUp"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/agency/top-ups/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * One of my top-ups
         * @description While it is open, this also makes the server query the provider, at most every three seconds.
         */
        get: operations["getTopUp"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/agent/enrol": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Enrol a terminal */
        post: operations["enrolTerminal"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/agent/heartbeat": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Send a terminal heartbeat */
        post: operations["takeHeartbeat"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/agent/host/commands": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Send a host command as a terminal */
        post: operations["typeAsTerminal"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/agent/register": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Report that a terminal has started */
        post: operations["registerTerminal"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/agent/tasks/{id}/result": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /** Upload part of a long result */
        put: operations["takeResultPart"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/alerts": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List service alerts from GTFS Realtime feeds
         * @description Without parameters, all that have not ended. With `from`, `to` and `date`, those that apply on that day to these stations, their direct trains or the whole network.
         */
        get: operations["listAlerts"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/balance": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get my balance */
        get: operations["getBalance"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/bookings": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List my upcoming or past bookings
         * @description A booking is upcoming while one of its orders is, as in `/trips`. Upcoming bookings come unpaid first, then by their next departure. Past ones come latest purchase first. The journeys of a list have no `remedies`.
         */
        get: operations["listBookings"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/bookings/{reference}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get one of my bookings */
        get: operations["getBooking"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/bookings/{reference}/calendar.ics": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Download a booking as a calendar file */
        get: operations["getBookingCalendar"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/bookings/{reference}/change-quotes": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Get a change quote for a journey */
        post: operations["quoteBookingChange"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/bookings/{reference}/changes": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Change a journey, or a part of it
         * @description All passengers get all new legs, or nothing changes. Fees and quotes work as for one order. Refused with `connection_broken` or `return_before_outward` if the rest of the booking could no longer be travelled.
         */
        post: operations["changeBooking"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/bookings/{reference}/invoices": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List a booking's invoices and credit notes
         * @description Once a booking has an invoice, refunds get credit notes and changes are invoiced to the same buyer, so the list adds up to what the booking has cost.
         */
        get: operations["listBookingInvoices"];
        /**
         * Issue the invoices for a booking
         * @description One for each order that has tickets or fees, under the rules for an order's invoice. Refused with `unknown_ticket` if there is nothing to invoice and no earlier invoice.
         */
        put: operations["issueBookingInvoices"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/bookings/{reference}/invoices.pdf": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Download a booking's invoices and credit notes as a PDF */
        get: operations["getBookingInvoicesPdf"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/bookings/{reference}/journeys/{journey_id}/alternatives": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Find other routes for a journey
         * @description Routes for the legs that are not travelled yet, by expected times and with seats for the whole party. Each has just been quoted, but no seats are held. The class stays the same where it has seats, and is otherwise the train's cheapest. The routes closest to the booked journey come first. Each minute between a route's arrival and the booked one counts once, each minute that it leaves earlier than booked counts twice, and each change of trains counts as an hour. At most 12 are listed, or 64 with `date`.
         */
        get: operations["listAlternatives"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/bookings/{reference}/refund-quotes": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Get a refund quote for tickets of a booking */
        post: operations["quoteBookingRefund"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/bookings/{reference}/refunds": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Refund tickets of a booking
         * @description The tickets may be of several orders. All are refunded, or none. Fees and quotes work as for one order.
         */
        post: operations["refundBooking"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/bookings/{reference}/tickets.pdf": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Download a booking's valid tickets as a PDF */
        get: operations["getBookingTicketsPdf"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/challenges": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Get a bot challenge
         * @description After `challenge_required`: solve it and send the same request again with the header `Challenge-Answer: TOKEN ANSWER`. `work` is a proof of work that the page computes: find whole numbers n0, n1 ... so that the SHA-256 of `<salt>.<i>.<n_i>` begins with `bits` zero bits, for each i below `tasks`; the answer is the numbers, joined by dots. `picture` shows letters to type. A challenge can be answered once, by the client that requested it.
         */
        post: operations["askForChallenge"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/checkins": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Check in a ticket
         * @description Once: the second time it is refused as `already_checked_in`. From 24 hours before getting on until six hours after the run's last arrival. Such a ticket is not refunded or changed any more.
         */
        post: operations["checkIn"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/departures/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get a departure with its stops, classes and coaches */
        get: operations["getDeparture"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/departures/{id}/availability": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Stream live availability as server-sent events
         * @description The stream ends when another catalog version is activated. Reconnect to continue.
         */
        get: operations["watchAvailability"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/departures/{id}/seats": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the seat map of a class between two stations */
        get: operations["getSeats"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/departures/{id}/terms": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Refund and change terms of a ticket that is bought now */
        get: operations["getTerms"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/device-sign-ins": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Start a sign-in that another device approves */
        post: operations["beginDeviceSignIn"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/device-sign-ins/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get a device's sign-in request */
        get: operations["getDeviceSignIn"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/device-sign-ins/{id}/answer": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Approve or reject a device's sign-in */
        post: operations["answerDeviceSignIn"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/device-sign-ins/{id}/events": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Wait for a sign-in request to be answered
         * @description Server-sent events: one, `answered`. Then ask for the session.
         */
        get: operations["watchDeviceSignIn"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/device-sign-ins/{id}/session": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Get the session of an approved sign-in */
        post: operations["claimDeviceSignIn"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/devices": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Get a device ID
         * @description Send it as `Device-Id`, so that people behind one IP address do not share its rate limits. It reveals nothing about the device.
         */
        post: operations["nameDevice"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/email-confirmations": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Verify an email address with a link token or code */
        post: operations["confirmEmail"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/gtfs-rt/trip-updates": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Delays and cancellations as a GTFS Realtime feed
         * @description Its ids are those of `/api/v1/gtfs.zip`. At most a second old. See docs/reference/gtfs-realtime.md.
         */
        get: operations["getTripUpdates"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/gtfs.zip": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * The timetable as a GTFS Schedule feed
         * @description Of the catalog version in force. See docs/reference/gtfs.md.
         */
        get: operations["getGtfsFeed"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/guest-email": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /**
         * Correct a guest's email address
         * @description Needs the token of the checkout; a link or an account gets `checkout_token_required`. Confirmations are sent again to the new address, and links that went to the old one stop working. A guest may do this three times, then once every four hours.
         */
        put: operations["correctGuestEmail"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/guest-links": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Email a guest's booking link again
         * @description Sends the link if the reference and the address belong to a paid booking of a guest or a counter buyer, and its link has not expired. A guest gets at most three such emails, then one every four hours.
         */
        post: operations["resendGuestLink"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/guest-orders": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * List the orders that a guest token opens
         * @description For the token of an emailed link: all orders of its booking. That token is also a bearer token for the operations below `/orders/{id}` and `/bookings/{reference}`. Errors: `guest_link_invalid`, `guest_link_expired`.
         */
        post: operations["listGuestOrders"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/guest-sessions": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Start a guest checkout
         * @description Creates a guest for an email address, where `guest_checkout` is on. Send the token as a bearer token to quote and place orders, and for the operations below `/orders/{id}` and `/bookings/{reference}`. Other operations answer `account_required`. Counts as a sign-up for rate limits, and sends no email.
         */
        post: operations["beginGuestCheckout"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/host/sessions/{name}/commands": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Send a host command
         * @description Each workplace has a session of its own.
         */
        post: operations["typeAtHost"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/host/sessions/{name}/socket": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Open a host command session over a WebSocket
         * @description Each message is a `HostCommand`, each answer a `HostScreen` or a `Problem`, one after the other. A page, which cannot set `Authorization` here, offers the protocols `chepiao.host` and `bearer.TOKEN`; it must be one of this server's. After sign-out, the next message gets an error and the WebSocket closes.
         */
        get: operations["openHostSocket"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/journeys": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Search journeys, with prices and live availability
         * @description Without `changes`, returns every direct train. With it, returns the best journeys with at most that many changes: a journey is left out if another departs no earlier, arrives no later and has no more changes. At most 50 are returned, the first in the requested sort order. Each change respects the operator's minimum connection time within a station or between two stations of a city, by the timetable and by expected times. With `only_available`, sold-out trains are skipped during the search, so a slower journey that can be booked is found. The legs of a journey can be ordered as they are, with one class each, in one order. Availability is current at the time of the response, including a 304. With `Accept-Encoding: gzip`, a long response to a search by `from`, `to` and `date` alone is compressed. Errors: `past_date`, `not_on_sale` outside the presale window, and `unknown_station` or `ambiguous_station`, both with `suggestions`.
         */
        get: operations["findJourneys"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/lowest-fares": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get the lowest fare on each day of a range
         * @description The current price for one adult, from the journeys that `/journeys` finds with the same parameters: every direct train, and with `changes` the journeys found with `only_available`. A class counts if it has room for all `passengers`; on a direct train that includes standing places. The first day and the places are refused as by `/journeys`. Later days beyond the presale window are `not_on_sale_yet`.
         */
        get: operations["getLowestFares"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/me": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get my account */
        get: operations["getMe"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        /** Change my email language */
        patch: operations["changeMe"];
        trace?: never;
    };
    "/api/v1/me/data": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Export my personal data */
        get: operations["getPersonalData"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/me/email": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Send a verification email to my current or a new address
         * @description Without a body, verifies the current address. A new address needs the password, and takes effect once it is verified.
         */
        post: operations["askConfirmation"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/me/erasure": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Delete my account permanently
         * @description Refused as `journeys_ahead` while something is open: an unpaid or waiting order, or a journey that is not over.
         */
        post: operations["eraseAccount"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/me/notification-channels": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List my notification channels */
        get: operations["listNotificationChannels"];
        put?: never;
        /** Add a notification channel */
        post: operations["addNotificationChannel"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/me/notification-channels/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /** Remove a notification channel */
        delete: operations["removeNotificationChannel"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/me/notification-channels/{id}/test": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Send a test notification */
        post: operations["testNotificationChannel"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/me/password": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Change my password */
        post: operations["changePassword"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/me/phone": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get my phone number */
        get: operations["getPhone"];
        /** Set my phone number */
        put: operations["setPhone"];
        post?: never;
        /** Delete my phone number */
        delete: operations["erasePhone"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/me/second-factor": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Turn on two-step verification
         * @description RFC 6238: SHA-1, six digits, 30 seconds.
         */
        post: operations["enrolFactor"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/me/second-factor/remove": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Turn off two-step verification */
        post: operations["removeFactor"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/me/second-factor/secret": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Generate a secret for a new authenticator */
        get: operations["drawFactorSecret"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/me/travellers": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List my saved travellers */
        get: operations["listTravellers"];
        put?: never;
        /** Save a traveller */
        post: operations["addTraveller"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/me/travellers/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /** Remove a saved traveller; tickets keep the name */
        delete: operations["removeTraveller"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/notices": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List notifications about my orders, newest first
         * @description Changes that I did not make, such as a cancelled departure or a fulfilled waitlist request. Each is listed once.
         */
        get: operations["listNotices"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/offices": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List my offices */
        get: operations["listOwnOffices"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/order-quotes": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Get a price quote for an order
         * @description Takes the body of an order. No seats are held, so the order may still be refused, but its price is fixed while the quote is valid. Errors are those of the order, except conflicts with the passengers' other tickets, which only the order checks.
         */
        post: operations["quoteOrder"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/orders": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List my orders, newest first */
        get: operations["listOrders"];
        put?: never;
        /** Create an order and hold its seats */
        post: operations["createOrder"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/orders/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get one of my orders */
        get: operations["getOrder"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/orders/{id}/cancel": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Cancel an unpaid order */
        post: operations["cancelOrder"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/orders/{id}/change-quotes": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Get a change quote
         * @description Each ticket is charged the current fee under the rules it was sold with; `refund-quotes` returns it in advance. With a `quote`, the fee is exactly as quoted, or the request fails with `quote_outdated`, `quote_expired` or `quote_invalid` and nothing changes.
         */
        post: operations["quoteChange"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/orders/{id}/changes": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Change tickets for another journey
         * @description Each ticket is charged the current fee under the rules it was sold with; `refund-quotes` returns it in advance. With a `quote`, the fee is exactly as quoted, or the request fails with `quote_outdated`, `quote_expired` or `quote_invalid` and nothing changes.
         */
        post: operations["changeTickets"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/orders/{id}/invoice": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List an order's invoices */
        get: operations["getInvoices"];
        /**
         * Issue an invoice for an order
         * @description The same buyer gets the same invoice again. For a different buyer, the old invoice is cancelled with a credit note. Numbers have no gaps within a year.
         */
        put: operations["makeOutInvoice"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/orders/{id}/invoice.pdf": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Download an order's invoices as a PDF */
        get: operations["getInvoicePdf"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/orders/{id}/invoice.xml": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Download an invoice as XML */
        get: operations["getInvoiceData"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/orders/{id}/journey.ics": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Download an order's journeys as a calendar file */
        get: operations["getJourneyCalendar"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/orders/{id}/payments": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Pay for an order
         * @description With `sandbox` and `balance` its tickets are issued at once. With a provider a payment begins (201): the buyer pays there, and `GET /payments/{id}` returns its status.
         */
        post: operations["payOrder"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/orders/{id}/refund-quotes": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Get a refund quote
         * @description Each ticket is charged the current fee under the rules it was sold with; `refund-quotes` returns it in advance. With a `quote`, the fee is exactly as quoted, or the request fails with `quote_outdated`, `quote_expired` or `quote_invalid` and nothing changes.
         */
        post: operations["quoteRefund"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/orders/{id}/refunds": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Refund tickets
         * @description Each ticket is charged the current fee under the rules it was sold with; `refund-quotes` returns it in advance. With a `quote`, the fee is exactly as quoted, or the request fails with `quote_outdated`, `quote_expired` or `quote_invalid` and nothing changes.
         */
        post: operations["refundTickets"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/orders/{id}/tickets.pdf": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Download an order's tickets as a PDF */
        get: operations["getTicketsPdf"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/orders/{id}/tickets/{n}/aztec.svg": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get a ticket's signed barcode as an Aztec code */
        get: operations["getTicketAztec"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/orders/{id}/tickets/{n}/qr.svg": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get a ticket's signed barcode as a QR code */
        get: operations["getTicketQr"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/password-recoveries": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Request a password reset */
        post: operations["askRecovery"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/password-resets": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Reset a password with a link token or code */
        post: operations["resetPassword"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/payment-notices/{name}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Receive a payment provider's notification
         * @description Only notifications with the provider's signature are accepted. Repeats have no effect. The response is in the provider's format.
         */
        post: operations["takePaymentNotice"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/payments/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get a payment */
        get: operations["getPayment"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/permissions": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get my permissions */
        get: operations["getPermissions"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/provider-sign-ins": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Start a sign-in with an OpenID provider
         * @description Send the browser to `url`. It comes back with `state` and `code` in the address; finish within ten minutes.
         */
        post: operations["beginProviderSignIn"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/provider-sign-ins/finish": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Complete a sign-in with an OpenID provider */
        post: operations["finishProviderSignIn"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/sales": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List on-sale events with a waiting room, including those of the past day */
        get: operations["listSales"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/sales/{id}/entries": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Join a waiting room
         * @description Each account has one place, and repeating the request returns it. An admitted account may join again once its admission has ended.
         */
        post: operations["enterSale"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/sales/{id}/entry": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get my place in the queue, or my admission */
        get: operations["getEntry"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/sales/{id}/record": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Download a waiting room's fairness record
         * @description Whole pages after the given one, as many as fit; empty at the end. `chepiao verify fairness` checks them.
         */
        get: operations["getSaleRecord"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/sessions": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List my sessions */
        get: operations["listSessions"];
        put?: never;
        /**
         * Sign in
         * @description Without `renewable`: one token for half a day, for programs. With it: a token for a quarter of an hour and a refresh token.
         */
        post: operations["signIn"];
        /** Sign out */
        delete: operations["signOut"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/sessions/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /** End one of my sessions */
        delete: operations["endSession"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/sessions/others": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /** End all my other sessions */
        delete: operations["endOtherSessions"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/sessions/refresh": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Refresh a session
         * @description A refresh token can be used once; repeating it within 30 seconds gets the same response. Later reuse is treated as theft and ends the session (`session_reused`).
         */
        post: operations["refreshSession"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/settings": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the public settings */
        get: operations["getSettings"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/setup": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Check whether the first administrator still has to be created
         * @description The console asks this before it shows the first step of the setup.
         */
        get: operations["getSetup"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/setup/administrator": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Create the first administrator
         * @description Takes the token of the link that the server printed at its latest start. Refused with `setup_link_invalid` for any other token, and with `setup_complete` once there is an administrator. Sign in afterwards as usual.
         */
        post: operations["createFirstAdministrator"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/shop": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the shop's name, appearance and list of pages */
        get: operations["getShop"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/shop/images/{name}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the logo or an app icon */
        get: operations["getShopImage"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/shop/pages/{name}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the terms, the privacy notice or a help page */
        get: operations["getShopPage"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/statement": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get my statement of payments and refunds for a month
         * @description A fee is part of what was paid that did not come back. Months are those of the operator's calendar.
         */
        get: operations["getStatement"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/stations": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Search stations by name, English name, pinyin, initials, code or city */
        get: operations["findStations"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/task-proposals": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Turn natural language into task proposals
         * @description Takes Chinese or English text, typed or spoken. Nothing is submitted: the caller reviews a proposal, completes it and submits it with `type` and `params`.
         */
        post: operations["proposeTasks"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/task-quotes": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Get a task's price */
        post: operations["quoteTask"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/tasks": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List my tasks, newest first */
        get: operations["listTasks"];
        put?: never;
        /**
         * Submit a task
         * @description The key is the task's request_id: repeating it always returns the same task.
         */
        post: operations["publishTask"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/tasks/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get my task with its result and history */
        get: operations["getTask"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/tasks/{id}/cancel": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Cancel my task
         * @description A running task continues until its terminal learns of the cancellation.
         */
        post: operations["cancelTask"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/tasks/{id}/result": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Download my task's result in parts
         * @description For results that are too long to include in the task.
         */
        get: operations["getTaskResult"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/tasks/{id}/retry": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Retry my failed or expired task
         * @description Submits it again as a new task, at no higher price. While that task is open, or once it is done, the answer names it again. A write that may have been carried out is refused with `task_outcome_unknown`.
         */
        post: operations["retryOwnTask"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/terminals": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List the terminals available to me
         * @description The terminals of my offices, to choose from when submitting a task.
         */
        get: operations["listOwnTerminals"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/ticket-keys": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the public keys that verify ticket barcodes */
        get: operations["getTicketKeys"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/tokens": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Get an access token for an API client
         * @description Client credentials, RFC 6749 section 4.4. The client names itself with HTTP Basic or in the form. The token lasts a quarter of an hour; there is none to refresh it.
         */
        post: operations["issueClientToken"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/trips": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * My upcoming or past trips
         * @description Every order is in one of the two lists. It is upcoming while it is unpaid, on the waitlist, or has a ticket whose train arrived less than two hours ago, including a ticket that was refunded because its train is cancelled. Upcoming orders come unpaid first, then by their next departure, up to 2,000 of them. Past orders come latest booking first.
         */
        get: operations["listTrips"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/trips/events": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Live changes of my orders and watch jobs
         * @description Server-sent events `changed`, without content: read again what you show. One comes at once, and others, at most ten a second, when an upcoming or recent order, its train or a watch job has changed. The stream ends after 15 minutes; reconnect. An account may have 8 streams and the server 512; beyond that the response is `too_many_streams`.
         */
        get: operations["watchTrips"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/waitlist": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Join the waitlist; the deposit is paid like an order */
        post: operations["joinWaitlist"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/watch-jobs": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List my watch jobs and their events */
        get: operations["listWatchJobs"];
        put?: never;
        /** Create a watch job that orders when seats become available */
        post: operations["addWatchJob"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/watch-jobs/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /** Stop a watch job; its order is not affected */
        delete: operations["stopWatchJob"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/healthz": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Liveness check */
        get: operations["getHealth"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/leaderz": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Leader check: succeeds on the leader or a standalone server */
        get: operations["getLeadership"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/manifest.webmanifest": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get the web app manifest
         * @description With the operator's name, colour and icons.
         */
        get: operations["getWebManifest"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/metrics": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get metrics in the Prometheus text format */
        get: operations["getMetrics"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/openapi.json": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get this OpenAPI document */
        get: operations["getOpenApi"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/readyz": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Readiness check */
        get: operations["getReadiness"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/theme.css": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the style sheet with the operator's colours */
        get: operations["getShopTheme"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
}
export type webhooks = Record<string, never>;
export interface components {
    schemas: {
        Account: {
            /** @description Opaque. */
            account_id: string;
            /** @description As asked. */
            username: string;
        };
        AgencyAnnouncement: {
            announcement_id: string;
            /** Format: date-time */
            at: string;
            author: string;
            recipients: number;
            scopes: string[];
            text: string;
            title: string;
        };
        AgencyAnnouncementDraft: {
            /** @description Such as `/north`. Left out: all that I administer. */
            scope?: string;
            /** @description Plain text, which may have several lines. */
            text: string;
            title: string;
        };
        AgencyAnnouncements: {
            announcements: components["schemas"]["AgencyAnnouncement"][];
            /** @description For `before`, to see older ones; null: there are none. */
            next: string | null;
        };
        AgencyBalance: {
            /** @description CNY, four digits behind the point: "12.3400". */
            balance: string;
            /** @description CNY, four digits behind the point: "12.3400". */
            held: string;
            user: string;
        };
        AgencyCallback: {
            attempts: number;
            /** Format: date-time */
            created_at: string;
            /** @description Of the newest attempt; 0: there was no answer. */
            last_status: number | null;
            /** @description `tries` reached its limit of 1,000. */
            more?: boolean;
            /** Format: date-time */
            next_at: string | null;
            /** @enum {string} */
            state: "waiting" | "delivered" | "given_up" | "stopped";
            task_id: string;
            tries: {
                /** Format: date-time */
                at: string;
                number: number;
                said: string;
                /** @description 0: there was no answer. */
                status: number;
            }[];
            url: string;
            user: string;
        };
        AgencyCallbacks: {
            callbacks: components["schemas"]["AgencyCallbackSummary"][];
            /** @description For `before`, to see older ones; null: there are none. */
            next: string | null;
        };
        AgencyCallbackSummary: {
            attempts: number;
            /** Format: date-time */
            created_at: string;
            /** @description Of the newest attempt; 0: there was no answer. */
            last_status: number | null;
            /** Format: date-time */
            next_at: string | null;
            /** @enum {string} */
            state: "waiting" | "delivered" | "given_up" | "stopped";
            task_id: string;
            url: string;
            user: string;
        };
        AgencyCallbackTest: {
            /** @description Its `webhook-id`. */
            callback_id: string;
            delivered: boolean;
            failure: {
                /** @description address_not_allowed, unreachable, timed_out, response_too_long, busy, redirected or rejected. */
                name: string;
                text_en: string;
                text_zh: string;
            } | null;
            milliseconds: number;
            /** @description The flags of `chepiao serve` that would allow the address. */
            server_flags: string | null;
            /** @description null: there was no response. */
            status: number | null;
        };
        AgencyCallbackTestRequest: {
            /** @description Left out: the key's `callback_url`. */
            url?: string | null;
        };
        AgencyCalls: {
            calls: {
                /** Format: date-time */
                at: string;
                call_id: string;
                /** @description As it was answered. */
                code: number;
                fault: string | null;
                fault_en: string | null;
                fault_zh: string | null;
                key_id: string;
                key_name: string | null;
                milliseconds: number;
                operation: string;
                /** @description With personal data removed. */
                parameters: string;
                peer: string;
                request_id: string;
                task_id: string | null;
                /** @description The actual reason, which is not disclosed to the caller. */
                true_code: number;
                /** @description Empty if the key is unknown. */
                user: string;
            }[];
            /** @description For `before`, to see older ones; null: there are none. */
            next: string | null;
        };
        AgencyCommandLog: {
            entries: {
                /** Format: date-time */
                at: string | null;
                command: string;
                screen: string;
            }[];
            lease_id: string;
            /** @enum {string} */
            recorded_by: "server" | "terminal";
            /** @description The log reached 64 KiB, so later entries may be missing. */
            truncated: boolean;
        };
        /** @description A section is null for a caller who may not see the list behind it. */
        AgencyDashboard: {
            /** @description The caller's own; null for a caller who is no member. */
            balance: {
                /** @description CNY, four digits behind the point: "12.3400". */
                balance: string;
                /** @description CNY, four digits behind the point: "12.3400". */
                credit: string;
                /** @description CNY, four digits behind the point: "12.3400". */
                held: string;
                low: boolean;
            } | null;
            callbacks: {
                /** @description Each count stops here. */
                counted_to: number;
                given_up: number;
                stopped: number;
                waiting: number;
            } | null;
            /** @description For staff: active users below their warning threshold. */
            low_balances: {
                total: number;
                /** @description The five with the least. */
                users: {
                    /** @description CNY, four digits behind the point: "12.3400". */
                    balance: string;
                    /** @description CNY, four digits behind the point: "12.3400". */
                    low_balance: string;
                    user: string;
                }[];
            } | null;
            offices: {
                busy: number;
                name: string;
                office: string;
                online: number;
                /** @description Without disabled ones. */
                terminals: number;
            }[] | null;
            tasks: {
                /** @description The newest five failed or expired tasks of the last 24 hours. */
                failures: components["schemas"]["AgencyRecentTask"][];
                /** @description The last 24 hours, the current one last. */
                hours: {
                    /** Format: date-time */
                    begins: string;
                    done: number;
                    /** @description Failed or expired. */
                    failed: number;
                }[];
                /** @description The newest five tasks in manual review. */
                in_review: components["schemas"]["AgencyRecentTask"][];
                /** @description From submission to completion, over the newest 500 done tasks of the last 24 hours. */
                latency: {
                    p50_ms: number;
                    p95_ms: number;
                    /** @description The size of the sample. */
                    tasks: number;
                } | null;
                /** @description Tasks that have not ended. */
                open: {
                    ASSIGNED: number;
                    MANUAL: number;
                    PENDING: number;
                    RETRY_WAIT: number;
                    RUNNING: number;
                    UNCERTAIN: number;
                };
                /** @description Pending, assigned, or waiting for a retry. */
                queued: number;
                /** @description Today's done tasks as a share of the done, failed and expired ones, from 0 to 1. */
                success_rate: number | null;
                /** @description Tasks that ended today. A task for several terminals counts by its parts. */
                today: {
                    CANCELLED: number;
                    DONE: number;
                    EXPIRED: number;
                    FAILED: number;
                };
                /** Format: date-time */
                today_begins: string;
            } | null;
        };
        AgencyDays: {
            days: {
                /** @description CNY, four digits behind the point: "12.3400". */
                closing: string;
                /** @description CNY, four digits behind the point: "12.3400". */
                credits: string;
                /** Format: date */
                day: string;
                /** @description CNY, four digits behind the point: "12.3400". */
                debits: string;
                /** @description CNY, four digits behind the point: "12.3400". */
                opening: string;
            }[];
            /** @description The list reached its limit of 1,000 days; ask again from the day after the last. */
            more?: boolean;
        };
        AgencyEndpoint: {
            url: string;
        };
        AgencyEndpoints: {
            endpoints: {
                /** Format: date-time */
                disabled_at: string | null;
                /** Format: date-time */
                failing_since: string;
                url: string;
                user: string;
            }[];
            /** @description The list reached its limit of 1,000. */
            more?: boolean;
        };
        AgencyEntries: {
            entries: components["schemas"]["AgencyEntry"][];
            /** @description For `before`, to see older ones; null: there are none. */
            next: string | null;
        };
        AgencyEntry: {
            /** @description CNY, four digits behind the point: "12.3400". */
            amount: string;
            /** Format: date-time */
            at: string;
            from: string;
            id: string;
            task_id: string | null;
            /** @description Where the task ended. */
            terminal_id?: string | null;
            to: string;
            /** @description Of the task. */
            type?: string | null;
        };
        AgencyFunds: {
            funds: {
                /** @description CNY, four digits behind the point: "12.3400". */
                amount: string;
                /** Format: date-time */
                at: string;
                id: string;
                kind: string;
                /** @description A branch administrator's own side of money that they gave to or took from a user. */
                passed_on: boolean;
                remark: string;
                staff: string;
                task_id: string | null;
                user: string;
            }[];
            /** @description For `before`, to see older ones; null: there are none. */
            next: string | null;
        };
        AgencyFundsChange: {
            /** @description CNY, four digits behind the point: "12.3400". */
            amount: string;
            /** @enum {string} */
            kind: "recharge" | "deduction" | "refund" | "correction";
            remark: string;
            task_id?: string;
        };
        AgencyInvitation: {
            /** @description Makes one machine this terminal. */
            code: string;
            /** Format: date-time */
            until: string;
        };
        AgencyJoining: {
            /** @description The agency. */
            scope?: string;
        };
        AgencyKey: {
            addresses: string[];
            always_200: boolean;
            /** @description The default for tasks that name no callback address. */
            callback_url: string | null;
            /** Format: date-time */
            created_at: string;
            enabled: boolean;
            key_id: string;
            may_omit_time: boolean;
            name: string;
            /** @description The first letters of the api_key. */
            prefix: string;
            /** @description The key's rate limit. */
            requests_per_minute: number;
            /** @enum {string} */
            style: "kv_key" | "kv_append" | "top";
            /** @enum {string} */
            tier: "md5" | "hmac" | "raw";
            /** Format: date-time */
            used_at: string | null;
            /** @description Why the key cannot be used as configured: md5_not_allowed. */
            warnings?: {
                name: string;
                text_en: string;
                text_zh: string;
            }[];
        };
        AgencyKeys: {
            keys: components["schemas"]["AgencyKey"][];
        };
        AgencyKeyWish: {
            addresses?: string[];
            /** @description HTTP status 200 whatever the code. */
            always_200?: boolean;
            /** @description The default callback address; empty or null: none. */
            callback_url?: string | null;
            enabled?: boolean;
            may_omit_time?: boolean;
            name?: string;
            /** @enum {string} */
            style?: "kv_key" | "kv_append" | "top";
            /** @enum {string} */
            tier?: "md5" | "hmac" | "raw";
        };
        AgencyListedPrice: {
            /** @description `on_success`, `always` or `free`. */
            charged: string | null;
            /** @description CNY, for the next task. Null: there is no price, and such a task is refused. */
            fee: string | null;
            tiers: components["schemas"]["AgencyPriceTier"][];
            /** @enum {string} */
            type: "query_av" | "book_pnr" | "extract_pnr" | "cancel_passenger" | "cancel_pnr" | "issue_ticket" | "extract_ticket_no" | "authorize_pnr";
            /** Format: date-time */
            until: string | null;
        };
        AgencyMemberApproval: {
            /** @description Offices to grant. */
            offices?: string[];
            /** @description The part that the user belongs to. */
            scope?: string;
            types?: ("query_av" | "book_pnr" | "extract_pnr" | "cancel_passenger" | "cancel_pnr" | "issue_ticket" | "extract_ticket_no" | "authorize_pnr")[];
        };
        AgencyMemberDetail: {
            /** @description The account cannot sign in. */
            account_disabled: boolean;
            /** @description CNY, four digits behind the point: "12.3400". */
            balance: string;
            /** @description The caller may reset the password, and disabling also stops sign-in. */
            controls_account: boolean;
            /** @description CNY, four digits behind the point: "12.3400". */
            credit: string;
            /** @description Only for callers with `putMember`. Empty if there is none. */
            email?: string;
            /** @description The membership itself grants `types`. Otherwise each type also needs a role with its permission. */
            granted: boolean;
            /** @description CNY, four digits behind the point: "12.3400". */
            held: string;
            /** @description Only for callers with `putMember`. Empty if unknown or older than 180 days. */
            last_sign_in_address?: string;
            /** Format: date-time */
            last_sign_in_at: string | null;
            /** @description CNY, four digits behind the point: "12.3400". */
            low_balance: string;
            /** @description An administrator created the account with `addMember`. */
            managed: boolean;
            /** @description Includes suspended and expired grants. */
            office_grants: {
                office: string;
                suspended: boolean;
                /** Format: date-time */
                until: string | null;
            }[];
            offices: string[];
            /** @description The task types that the user may submit now. */
            operations: ("query_av" | "book_pnr" | "extract_pnr" | "cancel_passenger" | "cancel_pnr" | "issue_ticket" | "extract_ticket_no" | "authorize_pnr")[];
            /** @description Current roles. Of another user's, only those within the caller's part. */
            roles: {
                role: string;
                scope: string;
                /** Format: date-time */
                until: string | null;
            }[];
            scope: string;
            share: number;
            /** Format: date-time */
            since: string;
            /** @enum {string} */
            status: "waiting" | "active" | "disabled";
            types: ("query_av" | "book_pnr" | "extract_pnr" | "cancel_passenger" | "cancel_pnr" | "issue_ticket" | "extract_ticket_no" | "authorize_pnr")[];
            user: string;
            /** @description The user is not the caller, and has no role, office or operation beyond the caller's. Needed to disable, delete or reset. */
            within_reach: boolean;
        };
        AgencyMembers: {
            members: components["schemas"]["AgencyMembership"][];
            next: string | null;
            /** @description Matches on all pages. */
            total: number;
            /** @description Applicants, whatever the filters. */
            waiting: number;
        };
        AgencyMembership: {
            /** @description The account cannot sign in. */
            account_disabled: boolean;
            /** @description CNY, four digits behind the point: "12.3400". */
            balance: string;
            /** @description CNY, four digits behind the point: "12.3400". */
            credit: string;
            /** @description The membership itself grants `types`. Otherwise each type also needs a role with its permission. */
            granted: boolean;
            /** @description CNY, four digits behind the point: "12.3400". */
            held: string;
            /** Format: date-time */
            last_sign_in_at: string | null;
            /** @description CNY, four digits behind the point: "12.3400". */
            low_balance: string;
            /** @description An administrator created the account with `addMember`. */
            managed: boolean;
            offices: string[];
            /** @description The task types that the user may submit now. */
            operations: ("query_av" | "book_pnr" | "extract_pnr" | "cancel_passenger" | "cancel_pnr" | "issue_ticket" | "extract_ticket_no" | "authorize_pnr")[];
            /** @description Current roles. Of another user's, only those within the caller's part. */
            roles: {
                role: string;
                scope: string;
                /** Format: date-time */
                until: string | null;
            }[];
            scope: string;
            share: number;
            /** Format: date-time */
            since: string;
            /** @enum {string} */
            status: "waiting" | "active" | "disabled";
            types: ("query_av" | "book_pnr" | "extract_pnr" | "cancel_passenger" | "cancel_pnr" | "issue_ticket" | "extract_ticket_no" | "authorize_pnr")[];
            user: string;
        };
        AgencyMemberStatus: {
            /** @enum {string} */
            status: "active" | "disabled";
        };
        AgencyMemberWish: {
            /** @description CNY, four digits behind the point: "12.3400". */
            credit?: string;
            /** @description The membership itself grants `types`. Otherwise each type also needs a role with its permission. */
            granted?: boolean;
            /** @description CNY, four digits behind the point: "12.3400". */
            low_balance?: string;
            scope?: string;
            /** @description Of the terminals, where users compete. */
            share?: number;
            /** @enum {string} */
            status?: "waiting" | "active" | "disabled";
            types?: ("query_av" | "book_pnr" | "extract_pnr" | "cancel_passenger" | "cancel_pnr" | "issue_ticket" | "extract_ticket_no" | "authorize_pnr")[];
        };
        AgencyMoving: {
            reason: string;
            terminal_id: string;
        };
        AgencyNoticePreferenceChanges: {
            kinds: {
                email: boolean;
                /** @enum {string} */
                kind: "task_done" | "task_failed" | "task_uncertain" | "low_balance" | "endpoint_disabled" | "terminal_offline" | "schedule_refused" | "task_manual" | "office_ending" | "announcement";
                page: boolean;
            }[];
        };
        AgencyNoticePreferences: {
            /**
             * @description Email needs a mail server and a confirmed address.
             * @enum {string}
             */
            email_status: "ready" | "unconfirmed" | "not_configured";
            kinds: {
                email: boolean;
                /** @enum {string} */
                kind: "task_done" | "task_failed" | "task_uncertain" | "low_balance" | "endpoint_disabled" | "terminal_offline" | "schedule_refused" | "task_manual" | "office_ending" | "announcement";
                page: boolean;
                /** @description It always reaches the inbox. */
                required: boolean;
            }[];
        };
        AgencyNotices: {
            /** @description For `before`, to see older ones; null: there are none. */
            next: string | null;
            notices: {
                /** Format: date-time */
                at: string;
                kind: string;
                notice_id: string;
                read: boolean;
                subject: string;
                task_id: string | null;
                terminal_id: string | null;
                text_en: string;
                text_zh: string;
                title_en: string;
                title_zh: string;
            }[];
            unread: number;
        };
        AgencyNoticesLeft: {
            unread: number;
        };
        /** @description Exactly one of the two. */
        AgencyNoticesRead: {
            /** @description Marks only this one. */
            notice_id?: string;
            /** @description A notice_id. */
            up_to?: string;
        };
        AgencyOffice: {
            /** @description As whom it buys. */
            buyer: string;
            contact: string;
            /** @enum {string} */
            kind: "rail" | "air";
            name: string;
            /** @description Three capital letters and three digits. */
            office: string;
            open: boolean;
            scope: string;
            station: string;
            terminals: number;
            users: number;
        };
        AgencyOfficeGrant: {
            remark?: string;
            suspended?: boolean;
            /** Format: date-time */
            until?: string;
        };
        AgencyOffices: {
            offices: components["schemas"]["AgencyOffice"][];
        };
        AgencyOfficeUser: {
            holds: boolean;
            /** @description Three capital letters and three digits. */
            office: string;
            remark: string;
            suspended: boolean;
            /** Format: date-time */
            until: string | null;
            user: string;
        };
        AgencyOfficeUsers: {
            grants: components["schemas"]["AgencyOfficeUser"][];
        };
        AgencyOfficeWish: {
            /** @description As whom it buys. */
            buyer?: string;
            contact?: string;
            /**
             * @description rail for a new office, unless it is given. An air office needs no station and no buyer. It changes only while the office has no terminals and no unfinished tasks.
             * @enum {string}
             */
            kind?: "rail" | "air";
            name?: string;
            open?: boolean;
            scope?: string;
            station?: string;
        };
        AgencyOperations: {
            /** @description For `before`, to see older ones; null: there are none. */
            next: string | null;
            operations: {
                /** Format: date-time */
                at: string;
                entry_id: string;
                method: string;
                /** @description What changed, or the error code. */
                outcome: string;
                path: string;
                peer: string;
                status: number;
                title_en: string | null;
                title_zh: string | null;
                /** @description Empty for a terminal or a deleted account. */
                user: string;
            }[];
        };
        AgencyOwnOffices: {
            offices: {
                /** @enum {string} */
                kind: "rail" | "air";
                name: string;
                /** @description Three capital letters and three digits. */
                office: string;
                /** @description How many there are. */
                online: number;
                station: string;
                terminals: number;
                /**
                 * Format: date-time
                 * @description When my access ends; null if it is permanent.
                 */
                until: string | null;
            }[];
        };
        AgencyOwnTerminals: {
            terminals: {
                group: string;
                /** @enum {string} */
                mode: "active" | "quiet" | "disabled";
                name: string;
                /** @description Three capital letters and three digits. */
                office: string;
                /** @enum {string} */
                office_kind: "rail" | "air";
                online: boolean;
                pid: string;
                running: number;
                /** @description The number of tasks that it runs at a time. */
                slots: number;
                terminal_id: string;
                types: ("query_av" | "book_pnr" | "extract_pnr" | "cancel_passenger" | "cancel_pnr" | "issue_ticket" | "extract_ticket_no" | "authorize_pnr")[];
                /** @description Tasks that it has yet to begin. */
                waiting: number;
            }[];
        };
        AgencyPasswordReset: {
            /** Format: date-time */
            expires_at: string;
            token: string;
        };
        AgencyPnrAssignment: {
            /** @description A user who is granted the office. */
            owner: string;
            /** @description Other such users, who may do all that the owner may. */
            shared_with?: string[];
        };
        AgencyPnrOwner: {
            office: string;
            /** @description A username; null if there is none. */
            owner: string | null;
            pnr: string;
            shared_with: string[];
            /**
             * @description How the owner came to own it.
             * @enum {string}
             */
            source: "unknown" | "first_use" | "booked" | "assigned";
        };
        AgencyPrice: {
            /** @enum {string} */
            charged: "on_success" | "always" | "free";
            /** Format: date-time */
            from: string | null;
            office: string | null;
            price_id: string;
            scope: string;
            tiers: components["schemas"]["AgencyPriceTier"][];
            type: string | null;
            /** Format: date-time */
            until: string | null;
            user: string;
        };
        AgencyPriceList: {
            offices: {
                office: string;
                prices: components["schemas"]["AgencyListedPrice"][];
            }[];
            /** @description For a task that names no office. */
            prices: components["schemas"]["AgencyListedPrice"][];
            /** @description Tasks that have ended this month. It selects the tier. */
            volume: number;
        };
        AgencyPrices: {
            prices: components["schemas"]["AgencyPrice"][];
        };
        AgencyPriceTier: {
            /** @description CNY, four digits behind the point: "12.3400". */
            fee: string;
            /** @description Tasks before this one in the month. */
            from: number;
        };
        AgencyPriceWish: {
            /** @enum {string} */
            charged: "on_success" | "always" | "free";
            /** Format: date-time */
            from?: string;
            /** @description Three capital letters and three digits. */
            office?: string;
            scope?: string;
            tiers: {
                /** @description CNY, four digits behind the point: "12.3400". */
                fee: string;
                /** @description Tasks before this one in the month. */
                from: number;
            }[];
            /** @enum {string} */
            type?: "query_av" | "book_pnr" | "extract_pnr" | "cancel_passenger" | "cancel_pnr" | "issue_ticket" | "extract_ticket_no" | "authorize_pnr";
            /** Format: date-time */
            until?: string;
            user?: string;
        };
        AgencyProposals: {
            /** @description The likeliest first; none: it was not understood. */
            proposals: {
                /** @description What the task needs besides: `passengers[0].idNo`. */
                missing: string[];
                params: {
                    [key: string]: unknown;
                };
                /** @enum {string} */
                type: "query_av" | "book_pnr" | "extract_pnr" | "cancel_passenger" | "cancel_pnr" | "issue_ticket" | "extract_ticket_no" | "authorize_pnr";
                /** @description What was said and no task can ask for. */
                unused: string[];
            }[];
        };
        AgencyRanking: {
            priority: number;
            reason: string;
        };
        AgencyRecentTask: {
            /** @description The start of the terminal's error text; empty without the permission to view the task. */
            error: string;
            task: components["schemas"]["AgencyTask"];
        };
        AgencyReplay: {
            /** @description How many are sent again. */
            callbacks: number;
        };
        AgencyReplayWish: {
            /** Format: date-time */
            from: string;
            /**
             * Format: date-time
             * @description Not itself.
             */
            until: string;
        };
        AgencyResultPart: {
            /** @description Of the whole result. */
            bytes: number;
            /** @description Where the part after it begins; null: that was the last. */
            next: number | null;
            offset: number;
            /** @description At most 262,144 bytes of it, in base64. */
            part: string;
        };
        AgencyRetrying: {
            reason: string;
        };
        AgencySchedule: {
            /** Format: date-time */
            last_at: string | null;
            last_refusal: string;
            last_task_id: string | null;
            name: string;
            /** Format: date-time */
            next_at: string | null;
            on: boolean;
            schedule_id: string;
            task: components["schemas"]["AgencyTaskOrder"];
            times: string;
            /** @enum {string} */
            when_late: "skip" | "run_once" | "run_all";
            zone: string;
        };
        AgencySchedules: {
            schedules: components["schemas"]["AgencySchedule"][];
        };
        AgencyScheduleWish: {
            name: string;
            on?: boolean;
            task: components["schemas"]["AgencyTaskOrder"];
            /** @description As cron writes them ("30 8 * * 1-5"), or one time in RFC 3339. */
            times: string;
            /** @enum {string} */
            when_late?: "skip" | "run_once" | "run_all";
            /** @default Asia/Shanghai */
            zone?: string;
        };
        AgencyScreens: {
            /** @description PNG and JPEG screenshots, newest first. */
            images: {
                /** Format: date-time */
                at: string;
                bytes: number;
                height: number;
                image_id: string;
                /** @enum {string} */
                kind: "png" | "jpeg";
                width: number;
            }[];
            screens: {
                /** Format: date-time */
                at: string;
                body: string;
                /** @enum {string} */
                kind: "text" | "svg";
            }[];
        };
        AgencySecret: {
            secret?: string;
            webhook_secret?: string;
        };
        AgencySecretWish: {
            /** @description The old secret is compromised and stops working at once. Otherwise it stays valid for a few more hours. */
            old_ends_now?: boolean;
            /** @enum {string} */
            which: "secret" | "webhook_secret";
        };
        AgencySetting: {
            /** Format: date-time */
            at?: string;
            by?: string;
            choices?: string[];
            for_parts: boolean;
            /** @description Where it was set. */
            from: string | null;
            key: string;
            least?: string;
            most?: string;
            standard: string;
            text_en: string;
            text_zh: string;
            unit: string;
            value: string;
        };
        AgencySettings: {
            settings: components["schemas"]["AgencySetting"][];
        };
        AgencySettingWish: {
            value: string;
        };
        AgencySettling: {
            /** @description Of `done`, needed for issue_ticket: what the tickets did cost, in CNY; 0 when another task has paid for them. What exceeds the held amount is taken from the user's balance or credit. */
            fare?: string;
            /** @description Of `done`, needed for book_pnr: the booking that was made. */
            pnr?: string;
            reason: string;
            /** @description Of `done`, for cancel_passenger and cancel_pnr: what is credited to the user, in CNY. */
            refund?: string;
            /** @description Of `done`: how many were issued. */
            tickets?: number;
            /** @enum {string} */
            verdict: "done" | "not_done";
        };
        AgencySignatureFault: {
            code: number;
            name: string;
            text_en: string;
            text_zh: string;
        };
        AgencyStatistics: {
            /** @description The list reached its limit of 10,000 rows; ask for a shorter period. */
            more?: boolean;
            rows: {
                attempts: number;
                /** Format: date-time */
                begins?: string;
                begun: number;
                /** @description CNY, four digits behind the point: "12.3400". */
                fare: string;
                /** @description CNY, four digits behind the point: "12.3400". */
                fee: string;
                office?: string;
                /** @enum {string} */
                outcome?: "PENDING" | "ASSIGNED" | "RUNNING" | "RETRY_WAIT" | "UNCERTAIN" | "MANUAL" | "DONE" | "FAILED" | "CANCELLED" | "EXPIRED";
                /** @enum {string} */
                source?: "page" | "api" | "schedule" | "host";
                tasks: number;
                terminal_id?: string;
                tickets: number;
                /** @enum {string} */
                type?: "query_av" | "book_pnr" | "extract_pnr" | "cancel_passenger" | "cancel_pnr" | "issue_ticket" | "extract_ticket_no" | "authorize_pnr";
                user?: string;
                waited_ms: number;
                worked_ms: number;
            }[];
        };
        AgencyTask: {
            attempts: number;
            /** Format: date-time */
            created_at: string;
            /** Format: date-time */
            deadline: string | null;
            /** Format: date-time */
            ended_at: string | null;
            /** @description CNY, four digits behind the point: "12.3400". */
            fare_paid: string;
            /** @description CNY, four digits behind the point: "12.3400". */
            fee: string;
            /** @description CNY, four digits behind the point: "12.3400". */
            fee_paid: string;
            office: string | null;
            /** @description Of a task that several terminals do. */
            part_of: string | null;
            parts: number;
            pnr: string | null;
            priority: number;
            request_id: string;
            /** @enum {string} */
            source: "page" | "api" | "schedule" | "host";
            /** Format: date-time */
            started_at: string | null;
            /** @enum {string} */
            state: "PENDING" | "ASSIGNED" | "RUNNING" | "RETRY_WAIT" | "UNCERTAIN" | "MANUAL" | "DONE" | "FAILED" | "CANCELLED" | "EXPIRED";
            /** @enum {string} */
            status: "待分配" | "已分配" | "执行中" | "已完成" | "失败";
            /** @description T17 */
            task_id: string;
            terminal_id: string | null;
            /** @description The terminal's name, or else its PID. */
            terminal_name: string | null;
            tickets: number;
            /** @enum {string} */
            type: "query_av" | "book_pnr" | "extract_pnr" | "cancel_passenger" | "cancel_pnr" | "issue_ticket" | "extract_ticket_no" | "authorize_pnr";
            user: string;
        };
        AgencyTaskBatch: {
            /**
             * @description `priority` and `reassign` are for staff.
             * @enum {string}
             */
            action: "cancel" | "retry" | "priority" | "reassign";
            /** @description With `priority`: 1 is the most urgent. */
            priority?: number;
            /** @description With `priority` and `reassign`: kept as a remark on each task. */
            reason?: string;
            task_ids: string[];
            /** @description With `reassign`. */
            terminal_id?: string;
        };
        AgencyTaskBatchResults: {
            /** @description In the order of `task_ids`. */
            results: {
                /** @description Unless `ok`: a problem code, such as `unknown_job`, `task_ended` or `task_outcome_unknown`. */
                code?: string;
                /** @description The code in English. */
                detail?: string;
                /** @description The code in Chinese. */
                detail_zh?: string;
                /** @description What the code refers to. */
                field?: string;
                ok: boolean;
                /** @description Of a retry: the task that does the work. */
                retry_id?: string;
                task_id: string;
            }[];
        };
        AgencyTaskDetail: {
            attempts: number;
            /** @description The fields beside `params` that the task was submitted with; null if all had their defaults. */
            choices: {
                /** @description Every one of `terminals` does it, as a task of its own. */
                for_each?: boolean;
                /** @description Of terminals. */
                group?: string;
                /**
                 * @description Among one's own: 1 is urgent.
                 * @default 3
                 */
                priority?: number;
                /** @description One of these does it; left out: any. */
                terminals?: string[];
            } | null;
            /** Format: date-time */
            created_at: string;
            /** Format: date-time */
            deadline: string | null;
            /** Format: date-time */
            ended_at: string | null;
            /** @description The task's ledger entries; null without the permission to list its user's entries. */
            entries: components["schemas"]["AgencyEntry"][] | null;
            error: string;
            /** @description The amount held for tickets, in CNY. */
            fare_most: string;
            /** @description CNY, four digits behind the point: "12.3400". */
            fare_paid: string;
            /** @description The fare that the terminal reported, in CNY; null if it reported none. */
            fare_reported: string | null;
            /** @description CNY, four digits behind the point: "12.3400". */
            fee: string;
            /** @description CNY, four digits behind the point: "12.3400". */
            fee_paid: string;
            /** @description Whether the task has a callback that the caller may view. */
            has_callback: boolean;
            /** @description The command logs of the last eight attempts, oldest first. */
            log: components["schemas"]["AgencyCommandLog"][];
            /** @description The names of the lists in this object that reached their limit. */
            more_in?: string[];
            office: string | null;
            params: unknown;
            /** @description Of a task that several terminals do. */
            part_of: string | null;
            parts: number;
            pnr: string | null;
            priority: number;
            remarks: {
                /** Format: date-time */
                at: string;
                staff: string;
                text: string;
            }[];
            request_id: string;
            /** @description What the terminal reported; null when there is none, or when it is longer than 256 KiB. */
            result: unknown;
            result_bytes: number;
            /** @description The task that retried this one. */
            retry_id: string | null;
            /** @enum {string} */
            source: "page" | "api" | "schedule" | "host";
            /** Format: date-time */
            started_at: string | null;
            /** @enum {string} */
            state: "PENDING" | "ASSIGNED" | "RUNNING" | "RETRY_WAIT" | "UNCERTAIN" | "MANUAL" | "DONE" | "FAILED" | "CANCELLED" | "EXPIRED";
            /** @enum {string} */
            status: "待分配" | "已分配" | "执行中" | "已完成" | "失败";
            /** @description T17 */
            task_id: string;
            terminal_id: string | null;
            /** @description The terminal's name, or else its PID. */
            terminal_name: string | null;
            tickets: number;
            timeline: {
                /** Format: date-time */
                at: string;
                /** @description Terminals that could have had it. */
                candidates?: number;
                lease_id?: string;
                /** @enum {string} */
                mode?: "execute" | "verify";
                reason?: string;
                score?: number;
                staff?: string;
                /** @enum {string} */
                state?: "PENDING" | "ASSIGNED" | "RUNNING" | "RETRY_WAIT" | "UNCERTAIN" | "MANUAL" | "DONE" | "FAILED" | "CANCELLED" | "EXPIRED";
                terminal_id?: string;
                what: string;
            }[];
            tries: {
                /** Format: date-time */
                ended_at: string | null;
                lease_id: string;
                /** @enum {string} */
                mode: "execute" | "verify";
                reason?: string;
                /** @enum {string} */
                state?: "PENDING" | "ASSIGNED" | "RUNNING" | "RETRY_WAIT" | "UNCERTAIN" | "MANUAL" | "DONE" | "FAILED" | "CANCELLED" | "EXPIRED";
                /** Format: date-time */
                taken_at: string;
                terminal_id: string;
            }[];
            /** @enum {string} */
            type: "query_av" | "book_pnr" | "extract_pnr" | "cancel_passenger" | "cancel_pnr" | "issue_ticket" | "extract_ticket_no" | "authorize_pnr";
            user: string;
        };
        AgencyTaskName: {
            task_id: string;
        };
        AgencyTaskOrder: {
            /** @description Has the result sent to a program. Not for schedules. */
            callback?: {
                /** @description An enabled API key of mine, which signs the callback. */
                key_id: string;
                /** @description Left out: the key's `callback_url`. */
                url?: string | null;
            };
            /** @description Every one of `terminals` does it, as a task of its own. */
            for_each?: boolean;
            /** @description Of terminals. */
            group?: string;
            /** @description What the operation is about: docs/agencies/api-and-signing.md for trains, docs/agencies/flights.md for flights. */
            params: {
                [key: string]: unknown;
            };
            /**
             * @description Among one's own: 1 is urgent.
             * @default 3
             */
            priority?: number;
            /** @description The terminal that does the task. */
            terminal_id?: string | number;
            /** @description Another name for `terminals`. */
            terminal_ids?: (string | number)[] | string | number;
            /** @description One of these does it; left out: any. */
            terminals?: string[];
            /** @enum {string} */
            type: "query_av" | "book_pnr" | "extract_pnr" | "cancel_passenger" | "cancel_pnr" | "issue_ticket" | "extract_ticket_no" | "authorize_pnr";
        };
        AgencyTaskQuote: {
            /** @description CNY, four digits behind the point: "12.3400". */
            balance: string;
            /** @description The amount held for tickets. */
            fare_most: string;
            /** @description CNY, four digits behind the point: "12.3400". */
            fee: string;
            /** @description The number of terminals that run it. */
            times: number;
        };
        AgencyTasks: {
            /** @description For `before`, to see older ones; null: there are none. */
            next: string | null;
            tasks: components["schemas"]["AgencyTask"][];
        };
        AgencyTerminal: {
            addresses: string[];
            /** @description Typed at its host, ever. */
            commands: number;
            cpu: number;
            disk: number;
            done: number;
            enrolled: boolean;
            failed: number;
            group: string;
            kind: string;
            memory: number;
            /** @enum {string} */
            mode: "active" | "quiet" | "disabled";
            name: string;
            /** @description Three capital letters and three digits. */
            office: string;
            /** @enum {string} */
            office_kind: "rail" | "air";
            online: boolean;
            pid: string;
            produced: number;
            queue: number;
            remark: string;
            running: number;
            /**
             * Format: date-time
             * @description When it last sent a screen.
             */
            screen_at: string | null;
            /** Format: date-time */
            seen_at: string | null;
            /** @description The terminal only polls and reports. A write that it does not report goes to manual review. */
            simple: boolean;
            slots: number;
            /** @enum {string} */
            status: "online" | "busy" | "quiet" | "offline" | "disabled" | "deleted";
            system: string;
            terminal_id: string;
            ticketed: number;
            types: ("query_av" | "book_pnr" | "extract_pnr" | "cancel_passenger" | "cancel_pnr" | "issue_ticket" | "extract_ticket_no" | "authorize_pnr")[];
            version: string;
            waiting: number;
            weight: number;
        };
        AgencyTerminalChange: {
            /** Format: date-time */
            at: string;
            /** @enum {string} */
            mode: "active" | "quiet" | "disabled";
            /** @enum {string} */
            what: "changed" | "online" | "offline";
        };
        AgencyTerminalDetail: {
            addresses: string[];
            /** @description Typed at its host, ever. */
            commands: number;
            cpu: number;
            disk: number;
            done: number;
            enrolled: boolean;
            failed: number;
            group: string;
            history: components["schemas"]["AgencyTerminalChange"][];
            /** @description Its tasks that are being verified or wait for a person. */
            in_review: components["schemas"]["AgencyTask"][];
            kind: string;
            memory: number;
            /** @enum {string} */
            mode: "active" | "quiet" | "disabled";
            /** @description The names of the lists in this object that reached their limit. */
            more_in?: string[];
            name: string;
            /** @description Three capital letters and three digits. */
            office: string;
            /** @enum {string} */
            office_kind: "rail" | "air";
            online: boolean;
            pid: string;
            produced: number;
            produced_pnrs: components["schemas"]["AgencyTerminalPnr"][];
            queue: number;
            queue_now: components["schemas"]["AgencyTask"][];
            remark: string;
            running: number;
            /**
             * Format: date-time
             * @description When it last sent a screen.
             */
            screen_at: string | null;
            /** Format: date-time */
            seen_at: string | null;
            /** @description The terminal only polls and reports. A write that it does not report goes to manual review. */
            simple: boolean;
            slots: number;
            /** @enum {string} */
            status: "online" | "busy" | "quiet" | "offline" | "disabled" | "deleted";
            system: string;
            tasks: components["schemas"]["AgencyTask"][];
            terminal_id: string;
            ticketed: number;
            ticketed_pnrs: components["schemas"]["AgencyTerminalPnr"][];
            types: ("query_av" | "book_pnr" | "extract_pnr" | "cancel_passenger" | "cancel_pnr" | "issue_ticket" | "extract_ticket_no" | "authorize_pnr")[];
            version: string;
            waiting: number;
            weight: number;
        };
        AgencyTerminalEvents: {
            events: {
                /** Format: date-time */
                at: string;
                event_id: string;
                mode: string;
                name: string;
                office: string;
                pid: string;
                terminal_id: string;
                /** @enum {string} */
                what: "changed" | "online" | "offline";
            }[];
            /** @description For `before`, to see older ones; null: there are none. */
            next: string | null;
        };
        AgencyTerminalHistory: {
            history: components["schemas"]["AgencyTerminalChange"][];
            /** @description Pass as `before` for the next page; null on the last. */
            next: string | null;
        };
        AgencyTerminalPnr: {
            /** Format: date-time */
            at: string;
            pnr: string;
            task_id: string;
            tickets: number;
        };
        AgencyTerminalPnrs: {
            /** @description Pass as `before` for the next page; null on the last. */
            next: string | null;
            pnrs: components["schemas"]["AgencyTerminalPnr"][];
        };
        AgencyTerminals: {
            facets?: {
                /** @description Terminals by status, after the other filters. */
                counts: {
                    busy: number;
                    disabled: number;
                    offline: number;
                    online: number;
                    quiet: number;
                };
                groups: string[];
                offices: string[];
            };
            /** @description Pass as `before` for the next page; null on the last. */
            next?: string | null;
            terminals: components["schemas"]["AgencyTerminal"][];
        };
        AgencyTerminalSecret: {
            secret: string;
            terminal_id: string;
        };
        AgencyTerminalWish: {
            addresses?: string[];
            group?: string;
            /**
             * @description What drives it.
             * @default host
             */
            kind?: string;
            /** @enum {string} */
            mode?: "active" | "quiet" | "disabled";
            name?: string;
            /** @description Three capital letters and three digits. */
            office?: string;
            /** @description 1 to 16 capital letters and digits, unique in its office. */
            pid?: string;
            queue?: number;
            remark?: string;
            /** @description The terminal only polls and reports. A write that it does not report goes to manual review. */
            simple?: boolean;
            slots?: number;
            types?: ("query_av" | "book_pnr" | "extract_pnr" | "cancel_passenger" | "cancel_pnr" | "issue_ticket" | "extract_ticket_no" | "authorize_pnr")[];
            weight?: number;
        };
        AgencyTopUp: {
            /** @description CNY, four digits behind the point: "12.3400". */
            amount: string;
            /** Format: date-time */
            created_at: string;
            /** @enum {string} */
            method: "alipay" | "wechat_pay" | "stripe" | "sandbox";
            /** Format: date-time */
            paid_at: string | null;
            /** Format: date-time */
            payable_until: string | null;
            /**
             * @description `paid`: credited. `closed`: nothing was paid in time.
             * @enum {string}
             */
            status: "open" | "paid" | "closed";
            top_up_id: string;
            /** @description How to pay it; only in the answer that opens it. */
            way: {
                /** @enum {string} */
                kind: "page" | "qr";
                /** @description The QR code as a picture. */
                svg: string | null;
                /** @description The page's address, or what the QR code says. */
                text: string;
            } | null;
        };
        AgencyTopUps: {
            /** @description CNY, four digits behind the point: "12.3400". */
            maximum: string;
            /** @description Empty if the caller cannot top up online. */
            methods: ("alipay" | "wechat_pay" | "stripe" | "sandbox")[];
            /** @description CNY, four digits behind the point: "12.3400". */
            minimum: string;
            open: components["schemas"]["AgencyTopUp"][];
        };
        AgencyWords: {
            /**
             * @description What to assume where the words fit both trains and flights. By default the kinds of the user's offices decide. Proposals for flights have `"kind": "air"` in `params`.
             * @enum {string}
             */
            kind?: "rail" | "air";
            /** @description "查明天北京到上海的高铁". At most 1,000 bytes. */
            text: string;
        };
        Alert: {
            concerns: {
                /** @description GTFS agency_id. */
                agency?: string;
                /**
                 * Format: date
                 * @description Service day.
                 */
                date?: string;
                /** @description GTFS route_id. */
                route?: string;
                /** @description Train number as shown. */
                service?: string;
                /** @description Station code. */
                station?: string;
            }[];
            description: components["schemas"]["Translation"][];
            header: components["schemas"]["Translation"][];
            /** @description As in its feed; two feeds may use the same. */
            id: string;
            /** @description Empty: for as long as it is listed. */
            periods: {
                /**
                 * Format: date-time
                 * @description Null: open.
                 */
                from: string | null;
                /**
                 * Format: date-time
                 * @description Null: open.
                 */
                until: string | null;
            }[];
            /** @enum {string} */
            severity: "severe" | "warning" | "info";
            /** @description Only http and https addresses. */
            url: components["schemas"]["Translation"][];
        };
        Alerts: {
            /** @description The most severe first; at most 200. */
            alerts: components["schemas"]["Alert"][];
            /** @description There are further ones. */
            more: boolean;
        };
        ApiClient: {
            client_id: string;
            /** Format: date-time */
            created_at: string;
            /** @description What it is, or whose. */
            title: string;
        };
        ApiClients: {
            clients: components["schemas"]["ApiClient"][];
        };
        AskingDevice: {
            /** @description From where it asks. */
            address: string;
            /**
             * Format: date-time
             * @description When it asked.
             */
            asked_at: string;
            /** @description What it says of itself (`User-Agent`). */
            device: string;
            /**
             * Format: date-time
             * @description Until when it can be answered.
             */
            expires_at: string;
            /** @description Only with a `code`: what the device would show if it could. */
            number?: number;
            /** @description It asks from where this request comes from. */
            same_address: boolean;
        };
        AuthorizePnrRequest: {
            api_key?: string;
            /** @description The operation's parameters as a JSON object in a string, instead of at the top level. */
            biz_content?: string;
            /** @description An http or https URL on a port and address that the operator allows. */
            callbackUrl?: string;
            /** @description Flights only: any JSON object of up to 5 levels and 32 KiB, which the terminal gets unchanged. */
            extra?: {
                [key: string]: unknown;
            } | string;
            /** @description true: every chosen terminal does it, as a task of its own. */
            for_each?: boolean | string | number;
            /** @description Only terminals of this group. */
            group?: string;
            /**
             * @description The kind of office that does the task. Needed only if you have both kinds and nothing else decides.
             * @enum {string}
             */
            kind?: "rail" | "air";
            /** @description The office that may read the booking from now on. */
            office?: string;
            pnr?: string;
            /** @description From 1 (most urgent) to 5. */
            priority?: number | string;
            requestId?: string;
            sign?: string;
            /** @enum {string} */
            sign_type?: "MD5" | "HMAC-SHA256";
            /** @description The terminal that does the task. */
            terminal_id?: string | number;
            /** @description Terminal ids, as a list or with commas. One of them does the task. */
            terminal_ids?: (string | number)[] | string | number;
            /** @description Another name for `terminal_ids`. */
            terminals?: (string | number)[] | string | number;
            /** @description Seconds since 1970, or China Standard Time as 2026-11-21 00:00:00. */
            timestamp?: number | string;
            /** @description In any case. */
            username?: string;
        } | unknown | unknown;
        /** @description The data of an `availability` event; its id is the journal position it was read at. */
        AvailabilityEvent: {
            /** @description Only where it is known. */
            arrival_platform?: string;
            classes: {
                /** @description Seats available for the whole journey. */
                available: number;
                /** @description Class. */
                class: string;
            }[];
            /** @description As asked. */
            departure_id: string;
            /** @description Only where it is known. */
            departure_platform?: string;
            /**
             * Format: date-time
             * @description The scheduled time plus the announced delay.
             */
            expected_arrives_at: string;
            /**
             * Format: date-time
             * @description The scheduled time plus the announced delay.
             */
            expected_departs_at: string;
            from: components["schemas"]["StationRef"];
            /** @description The operator has stopped selling it for now: seats are still counted, but orders and waitlist requests are refused with `sales_closed`. */
            sales_closed: boolean;
            status: components["schemas"]["LegStatus"];
            to: components["schemas"]["StationRef"];
        };
        Balance: {
            balance: components["schemas"]["Money"];
        };
        BlockSeats: {
            /** @description Station; default: the first. */
            from?: string;
            seats: {
                /** @description As printed. */
                coach: string;
                /** @description As printed; left out: the whole coach. */
                seat?: string;
            }[];
            /** @description Station; default: the last. */
            to?: string;
        };
        /** @description A departure with its state and load. `origin` and `terminus` are the ends of the part that runs. `stop` is the call at the station searched for, or else the origin. */
        BoardDeparture: {
            /**
             * Format: date
             * @description Service day.
             */
            date: string;
            /** @description The longest delay at any stop that is served. */
            delay_minutes: number;
            departure_id: string;
            /** @description Tickets of unpaid orders. */
            held: number;
            kind: string;
            /** @description The mean over all segments that run, likewise. */
            load_permille: number;
            origin: components["schemas"]["BoardStop"];
            /** @description The most sold tickets on one segment. Standing tickets count; lap tickets do not. */
            peak: number;
            /** @description `peak` in thousandths of `seats`. */
            peak_permille: number;
            /**
             * @description By the schedule and the announced delays.
             * @enum {string}
             */
            phase: "scheduled" | "under_way" | "finished";
            /** @description A realtime feed has cancelled it. Its passengers are notified, and not yet refunded. */
            reported_cancelled?: boolean;
            sales_closed: boolean;
            /** @description Seats and berths of all classes; 0 if it is cancelled. */
            seats: number;
            /** @description Train number as shown. */
            service: string;
            /** @description How many stops a realtime feed skips. */
            skipped_stops?: number;
            /** @description Tickets that are paid and not given back. */
            sold: number;
            /** @enum {string} */
            status: "runs" | "shortened" | "cancelled";
            stop: components["schemas"]["BoardStop"];
            terminus: components["schemas"]["BoardStop"];
            /** @description Paid orders on the waitlist. */
            waiting_orders: number;
            waiting_passengers: number;
        };
        Boarding: {
            /** @description The departure. */
            departure_id: string;
            /** @description By coach and seat. */
            tickets: components["schemas"]["BoardingTicket"][];
        };
        BoardingTicket: {
            /**
             * Format: date-time
             * @description When the passenger gets off, likewise.
             */
            arrives_at?: string;
            /** @description The ticket has been checked in. */
            checked_in: boolean;
            /** @description Class code. */
            class: string;
            /** @description Coach number. */
            coach: string;
            /**
             * Format: date-time
             * @description When the passenger gets on, by the present schedule. Absent like `from` and `to` if the route is unknown.
             */
            departs_at?: string;
            /** @description Which run. */
            departure_id: string;
            from?: components["schemas"]["StationRef"];
            /** @description Class in Chinese. */
            name: string;
            /** @description Class in English. */
            name_en: string;
            /**
             * @description Reduced tickets are looked at with a document.
             * @enum {string}
             */
            passenger_type: "adult" | "child" | "student" | "disabled";
            /**
             * @description What it gives a right to. Coach and seat are empty unless it is a seat (or berth). `none`: other coaches are run, without a place for it; it is about to be moved or refunded.
             * @enum {string}
             */
            place: "seat" | "standing" | "lap" | "none";
            /** @description Seat label. */
            seat: string;
            /** @description Train number as shown. */
            service: string;
            /**
             * @description Present on a test ticket: one that was paid through the sandbox, or changed from such a ticket.
             * @constant
             */
            test?: true;
            /** @description `<order>-<n>`, n from 1. */
            ticket_id: string;
            to?: components["schemas"]["StationRef"];
        };
        BoardStop: {
            /** @description Present if it differs from `delay_minutes`, which is that of the departure. */
            arrival_delay_minutes?: number;
            /**
             * Format: date-time
             * @description As scheduled. Absent at the first stop of the route.
             */
            arrives_at?: string;
            delay_minutes: number;
            /**
             * Format: date-time
             * @description As scheduled. Absent at the last stop of the route.
             */
            departs_at?: string;
            /** @description Only where it is known. */
            platform?: string;
            /** @description False if the departure is cancelled, or shortened so that it does not call here. */
            served: boolean;
            /** @description Present if a realtime feed says that the train does not stop here. */
            skipped?: boolean;
            station: components["schemas"]["StationRef"];
        };
        /** @description An order with all its changes and moves. */
        Booking: {
            /** @description The id of its first order. */
            booking_id: string;
            /** @description By departure. Tickets that the buyer refunded or changed are left out, and so is a change that awaits payment. */
            journeys: components["schemas"]["BookingJourney"][];
            money: components["schemas"]["BookingMoney"];
            /** @description Oldest first, including changes that were never paid. */
            orders: components["schemas"]["Order"][];
            reference: components["schemas"]["OrderReference"];
        };
        BookingChange: {
            /** @description In order of travel. */
            legs: components["schemas"]["BookingChangeLeg"][];
            /** @description The quote for the same body: it is done at that cost, or refused. */
            quote?: string;
            /** @description For each passenger, consecutive legs of one journey. They may be `lost` ones. */
            ticket_ids: string[];
        };
        BookingChangeLeg: {
            /** @description Class code. */
            class: string;
            /** @description From a search. */
            departure_id: string;
            /** @description Station code or name. */
            from: string;
            /** @description One for each passenger who needs a seat, in the order of `ticket_ids`. Default: any seats, together if possible. */
            seats?: components["schemas"]["SeatChoice"][];
            /** @description Station code or name. */
            to: string;
        };
        BookingInvoices: {
            /** @description The booking has paid tickets or fees that can be invoiced. */
            can_request: boolean;
            /** @description Oldest first. */
            invoices: components["schemas"]["Invoice"][];
        };
        /** @description Connecting trains to one destination, for the passengers who share all of them. */
        BookingJourney: {
            from: components["schemas"]["StationRef"];
            /** @description The id of its first ticket. */
            journey_id: string;
            legs: components["schemas"]["BookingLeg"][];
            passengers: components["schemas"]["JourneyPassenger"][];
            remedies?: components["schemas"]["JourneyRemedies"];
            /**
             * @description `disrupted`: it can be travelled, but also left free of charge. `broken`: a leg is not `valid`. `cancelled`: all legs are `lost`. Whether it is paid is the status of its order.
             * @enum {string}
             */
            status: "confirmed" | "disrupted" | "broken" | "cancelled";
            to: components["schemas"]["StationRef"];
        };
        /** @description One train of a journey or of an alternative route. `leg` counts within that. */
        BookingLeg: {
            /** @description A train that is offered because this one will be missed. No seats are held: change the tickets to take it. */
            alternative?: components["schemas"]["ScheduledLeg"];
            /** @description Likewise. */
            arrival_platform?: string;
            /**
             * Format: date-time
             * @description Likewise.
             */
            arrives_at: string | null;
            /** @description Class code. */
            class: string;
            /** @description Name in Chinese. */
            class_name: string;
            /** @description Name in English. */
            class_name_en: string;
            /**
             * Format: date-time
             * @description As sold. Null only for a ticket of release 0.1.0 whose service had left the timetable before the upgrade.
             */
            departs_at: string | null;
            /** @description The departure's present id. */
            departure_id: string;
            /** @description Present if it is known. */
            departure_platform?: string;
            /**
             * Format: date-time
             * @description When it arrives, likewise.
             */
            expected_arrives_at: string | null;
            /**
             * Format: date-time
             * @description When the train leaves: the present schedule plus any delay. Null like `departs_at`.
             */
            expected_departs_at: string | null;
            /** @description Its tickets can be refunded or changed without a fee. */
            fee_free: boolean;
            from: components["schemas"]["StationRef"];
            /** @description As in the tickets. */
            leg: number;
            /** @description The train and scheduled times now. Present if they are not those that were sold. */
            schedule_change?: components["schemas"]["ScheduledLeg"];
            /** @description Train number as sold. */
            service: string;
            /**
             * @description `not_running`: the train or a stop is cancelled, and the tickets are still live. `lost`: the operator has refunded them. `missed`: the train before is expected too late. `unreachable`: an earlier leg is in one of these states.
             * @enum {string}
             */
            state: "valid" | "not_running" | "lost" | "missed" | "unreachable";
            status: components["schemas"]["LegStatus"];
            /** @description In an alternative: the tickets that are kept, so empty for a new leg. */
            ticket_ids: string[];
            to: components["schemas"]["StationRef"];
        };
        /** @description `paid` less `refunded` and `fees` is the price of the paid tickets that are left, or a waitlist deposit. */
        BookingMoney: {
            /** @description What a promo code took off the first order. Prices are after the discount. */
            discount: components["schemas"]["Money"];
            fees: components["schemas"]["Money"];
            /** @description Oldest first. */
            history: components["schemas"]["StatementLine"][];
            paid: components["schemas"]["Money"];
            refunded: components["schemas"]["Money"];
        };
        BookingRefund: {
            /** @description The quote for the same body: it is done at that cost, or refused. */
            quote?: string;
            /** @description Of any orders of the booking. */
            ticket_ids: string[];
        };
        Bookings: {
            bookings: components["schemas"]["Booking"][];
            /** @description Pass as `cursor` for the next page; null at the end. */
            next_cursor: string | null;
        };
        BookPnrRequest: {
            /** @description A two-character airline code. It may be left out when `flight` starts with it. */
            airline?: string;
            api_key?: string;
            /** @description The operation's parameters as a JSON object in a string, instead of at the top level. */
            biz_content?: string;
            /** @description A booking class such as Y. */
            cabin?: string;
            /** @description An http or https URL on a port and address that the operator allows. */
            callbackUrl?: string;
            /** @description A class letter (docs/agencies/host-commands.md). */
            class?: string;
            contact?: string;
            /** Format: date */
            date?: string;
            /** @description Flights only: any JSON object of up to 5 levels and 32 KiB, which the terminal gets unchanged. */
            extra?: {
                [key: string]: unknown;
            } | string;
            /** @description CA1501, or 1501 with `airline`. */
            flight?: string | number;
            /** @description true: every chosen terminal does it, as a task of its own. */
            for_each?: boolean | string | number;
            /** @description A station code in capitals, or an IATA airport or city code. */
            from?: string;
            /** @description Only terminals of this group. */
            group?: string;
            /**
             * @description The kind of office that does the task. Needed only if you have both kinds and nothing else decides.
             * @enum {string}
             */
            kind?: "rail" | "air";
            /** @description The office that does the work. */
            office?: string;
            /** @description At most 9 for a train. */
            passengers?: components["schemas"]["SignedPassenger"][];
            /** @description From 1 (most urgent) to 5. */
            priority?: number | string;
            requestId?: string;
            /** @description Flights, in place of from, to, date, airline, flight and cabin. */
            segments?: components["schemas"]["FlightSegment"][];
            sign?: string;
            /** @enum {string} */
            sign_type?: "MD5" | "HMAC-SHA256";
            /** @description The terminal that does the task. */
            terminal_id?: string | number;
            /** @description Terminal ids, as a list or with commas. One of them does the task. */
            terminal_ids?: (string | number)[] | string | number;
            /** @description Another name for `terminal_ids`. */
            terminals?: (string | number)[] | string | number;
            /** @description Seconds since 1970, or China Standard Time as 2026-11-21 00:00:00. */
            timestamp?: number | string;
            /** @description A station code in capitals, or an IATA airport or city code. */
            to?: string;
            train?: string;
            /** @description In any case. */
            username?: string;
        } | unknown | unknown | unknown | unknown;
        BoundedCount: {
            count: number;
            /** @description Counting stopped early, so there may be more. */
            more: boolean;
        };
        CancelPassengerRequest: {
            api_key?: string;
            /** @description The operation's parameters as a JSON object in a string, instead of at the top level. */
            biz_content?: string;
            /** @description An http or https URL on a port and address that the operator allows. */
            callbackUrl?: string;
            /** @description Flights only: any JSON object of up to 5 levels and 32 KiB, which the terminal gets unchanged. */
            extra?: {
                [key: string]: unknown;
            } | string;
            /** @description true: every chosen terminal does it, as a task of its own. */
            for_each?: boolean | string | number;
            /** @description Only terminals of this group. */
            group?: string;
            /**
             * @description The kind of office that does the task. Needed only if you have both kinds and nothing else decides.
             * @enum {string}
             */
            kind?: "rail" | "air";
            /** @description The office that does the work. */
            office?: string;
            /** @description At most 9 for a train. */
            passengers?: components["schemas"]["SignedPassenger"][];
            pnr?: string;
            /** @description From 1 (most urgent) to 5. */
            priority?: number | string;
            requestId?: string;
            sign?: string;
            /** @enum {string} */
            sign_type?: "MD5" | "HMAC-SHA256";
            /** @description The terminal that does the task. */
            terminal_id?: string | number;
            /** @description Terminal ids, as a list or with commas. One of them does the task. */
            terminal_ids?: (string | number)[] | string | number;
            /** @description Another name for `terminal_ids`. */
            terminals?: (string | number)[] | string | number;
            /** @description Seconds since 1970, or China Standard Time as 2026-11-21 00:00:00. */
            timestamp?: number | string;
            /** @description In any case. */
            username?: string;
        } | unknown | unknown;
        CancelPnrRequest: {
            api_key?: string;
            /** @description The operation's parameters as a JSON object in a string, instead of at the top level. */
            biz_content?: string;
            /** @description An http or https URL on a port and address that the operator allows. */
            callbackUrl?: string;
            /** @description Flights only: any JSON object of up to 5 levels and 32 KiB, which the terminal gets unchanged. */
            extra?: {
                [key: string]: unknown;
            } | string;
            /** @description true: every chosen terminal does it, as a task of its own. */
            for_each?: boolean | string | number;
            /** @description Only terminals of this group. */
            group?: string;
            /**
             * @description The kind of office that does the task. Needed only if you have both kinds and nothing else decides.
             * @enum {string}
             */
            kind?: "rail" | "air";
            /** @description The office that does the work. */
            office?: string;
            pnr?: string;
            /** @description From 1 (most urgent) to 5. */
            priority?: number | string;
            requestId?: string;
            sign?: string;
            /** @enum {string} */
            sign_type?: "MD5" | "HMAC-SHA256";
            /** @description The terminal that does the task. */
            terminal_id?: string | number;
            /** @description Terminal ids, as a list or with commas. One of them does the task. */
            terminal_ids?: (string | number)[] | string | number;
            /** @description Another name for `terminal_ids`. */
            terminals?: (string | number)[] | string | number;
            /** @description Seconds since 1970, or China Standard Time as 2026-11-21 00:00:00. */
            timestamp?: number | string;
            /** @description In any case. */
            username?: string;
        } | unknown | unknown;
        CancelRun: {
            /** @description Departures to move passengers to, in order of preference. Anyone left without a seat is refunded in full. */
            move_to?: string[];
        };
        CashDay: {
            /** @description Fares prepaid for agency tasks, less those credited back. The ledger books them as cash, but they pass through no drawer. */
            agency_fares: components["schemas"]["Money"];
            /** @description Whether the day's ledger is closed. */
            closed: boolean;
            /** Format: date */
            day: string;
            /** @description Those shifts. */
            differences: {
                clerk: components["schemas"]["CashHandler"];
                difference: components["schemas"]["Money"];
                shift_id: string;
            }[];
            in_shifts: components["schemas"]["Money"];
            /** @description Net cash in: the change of the closed ledger's `counter` account, with the opposite sign. Until the day is closed, the sum of its movements. */
            ledger: components["schemas"]["Money"];
            outside_by_staff: {
                amount: components["schemas"]["Money"];
                staff: components["schemas"]["CashHandler"];
            }[];
            outside_shifts: components["schemas"]["Money"];
            /** @description The cash that was missing in the shifts closed on this day. */
            shortage: components["schemas"]["Money"];
            /** @description The cash that they had over. */
            surplus: components["schemas"]["Money"];
        };
        /** @description A member of staff. */
        CashHandler: {
            account_id: string;
            /** @description Null if the account was erased. */
            username: string | null;
        };
        CashMovement: {
            /** @description Negative if it was paid out. Null in an open shift's list, unless the caller has `listShifts`. */
            amount: components["schemas"]["Money"] | null;
            /** Format: date-time */
            at: string;
            /**
             * @description `manual_refund`: a provider's payment that was refunded by hand. `balance`: a change of an account's balance.
             * @enum {string}
             */
            kind: "payment" | "payout" | "manual_refund" | "balance";
            movement_id: string;
            order_id: string | null;
            /** @description Of the order. */
            reference: string | null;
        };
        CashMovements: {
            movements: components["schemas"]["CashMovement"][];
            next_cursor: string | null;
            /** @description False while the reporting store is behind the journal: the latest movements may be missing. */
            up_to_date: boolean;
        };
        CashReconciliation: {
            days: components["schemas"]["CashDay"][];
            /** @description False while the reporting store is behind the journal: the latest movements may be missing. */
            up_to_date: boolean;
        };
        CatalogActivation: {
            impact: components["schemas"]["CatalogImpact"];
            /** @description The parts and settings for which the server's flags and files take precedence in this run, such as `quotas` or `settings.hold-seconds`. */
            overridden: string[];
            /** @description Only a dry run answers 200 with problems. Its impact is then empty. */
            problems: components["schemas"]["CatalogProblem"][];
            /** @description Of an import, or a draft with a feed. */
            risks: components["schemas"]["ImportRisk"][];
            unsellable: components["schemas"]["Unsellable"];
            /** @description The new version; null for a dry run. */
            version: components["schemas"]["CatalogVersion"] | null;
        };
        CatalogChanges: {
            added: number;
            changed: number;
            /** @description The first 1,000. */
            items: {
                amount_after?: number;
                /** @description Of a fare between two stations, in minor units. */
                amount_before?: number;
                /** @enum {string} */
                change: "added" | "removed" | "changed";
                /** @description What changed, such as `times`, `stops` or `days`. */
                fields: string[];
                /** @description A station's code, a service's key, a rule set's id. */
                key: string;
                /** @description A station's name, a train's numbers, a fare's stations and class. */
                name: string;
            }[];
            removed: number;
        };
        CatalogDepartureImpact: {
            coaches_changed: boolean;
            /** @description Tickets or waitlist requests lose their place. */
            conflict: boolean;
            counts: components["schemas"]["CatalogImpactCounts"];
            /** Format: date */
            date: string;
            departure_id: string;
            /** @enum {string} */
            fate: "runs" | "service_removed" | "day_removed";
            /** @description At a stop that stays; negative is earlier. */
            largest_shift_seconds: number;
            /** @description If another service runs the train that day. */
            new_departure_id?: string;
            /** @description Its new numbers, if they differ. */
            new_train?: string;
            /** @description Station names. */
            stops_added: string[];
            /** @description Station names. */
            stops_removed: string[];
            /** @description Its numbers as they were sold: `D48/D49`. */
            train: string;
        };
        CatalogDiagram: {
            /** Format: date */
            date: string;
            /**
             * @description The unit of `position`. A line without distances is measured in running time.
             * @enum {string}
             */
            scale: "metres" | "seconds";
            stations: {
                code: string;
                name: string;
                position: number;
            }[];
            /** @description Including those that are not listed. */
            total: number;
            trains: {
                /**
                 * Format: date
                 * @description The day on which it starts.
                 */
                date: string;
                /** @enum {string} */
                direction: "outbound" | "inbound";
                /** @description Its key. */
                service: string;
                stops: {
                    /** @description Seconds from the start of the diagram's day, in the operator's zone. */
                    arrive: number;
                    depart: number;
                    station: string;
                }[];
                train: string;
            }[];
        };
        CatalogDifference: {
            fares: components["schemas"]["CatalogChanges"];
            formations: components["schemas"]["CatalogChanges"];
            /** @description Those of `name`, `url`, `currency`, `zone`, `classes`, `calendars` and `transfers` that differ. */
            network: string[];
            rules: components["schemas"]["CatalogChanges"];
            services: components["schemas"]["CatalogChanges"];
            stations: components["schemas"]["CatalogChanges"];
            /** @description The texts that differ, such as `quotas` or `settings`. */
            texts: string[];
        };
        /** @description What a catalog version does to departures that have tickets or a waitlist. */
        CatalogImpact: {
            /** @description Those on which tickets or waitlist requests lose their place. */
            conflicts: number;
            /** @description Departures on which passengers see a difference. */
            departures: number;
            /** @description At most 10,000: conflicts first, then by day and train. */
            listed: components["schemas"]["CatalogDepartureImpact"][];
            totals: components["schemas"]["CatalogImpactCounts"];
        };
        /** @description One ticket can count in several ways. */
        CatalogImpactCounts: {
            /** @description Retimed enough for a free refund or change. */
            fee_free: number;
            /** @description Without a train, stop or seat: to be moved or refunded. */
            lost: number;
            /** @description With another seat. */
            reseated: number;
            /** @description With another time or train number. */
            retimed: number;
            /** @description Held or sold, whether affected or not. */
            tickets: number;
            /** @description Waitlist requests. */
            waiting: number;
            /** @description Waitlist requests that can no longer be served on the departure. */
            waiting_lost: number;
        };
        /** @description A reason why a catalog cannot be activated. */
        CatalogProblem: {
            /** @description Stable, such as `bad_quotas` or `rules_changed`. */
            code: string;
            /** @description A key, a line or an item of the part; empty for all of it. */
            field: string;
            message: string;
            /** @description `timetable`, `rules`, or the name of a text such as `quotas`. */
            part: string;
        };
        CatalogRollback: {
            /** @description At most 1,000 bytes. */
            comment?: string;
            /** @description Only compute the impact. */
            dry_run?: boolean;
            on_conflict?: components["schemas"]["ConflictPolicy"];
            /** @description The version that must be in force, else `catalog_outdated`. It makes a retry safe. */
            parent?: number;
        };
        CatalogVersion: {
            /** @description A username; null for the command line or an erased account. */
            author: string | null;
            comment: string;
            /** Format: date-time */
            created_at: string;
            /** @description SHA-256 of the content, in hex. */
            digest: string;
            /** @description The draft that was activated. */
            draft: string | null;
            in_force: boolean;
            /** @description Rises in order of activation. */
            number: number;
            on_conflict: components["schemas"]["ConflictPolicy"];
            /** @description The version that it was made from. */
            parent: number | null;
            /** @description The version that a rollback returned to. */
            restores: number | null;
            /**
             * @description `upgrade` is the catalog that release 0.1.0 left. `departure`: staff added or shifted one. `realtime`: a realtime feed added trips.
             * @enum {string}
             */
            source: "upgrade" | "import" | "draft" | "rollback" | "forecast" | "settings" | "departure" | "realtime";
        };
        Challenge: {
            /** Format: date-time */
            expires_at: string;
            kind: string;
            /** @description Of `work`: salt, tasks, bits. Of `picture`: image, a data URL. */
            puzzle: Record<string, never>;
            token: string;
        };
        Change: {
            from: components["schemas"]["StationRef"];
            /** @description The train continues as the next leg, so passengers need not leave it. Each leg has its own ticket, and the seat may differ. */
            stay_on_board: boolean;
            to: components["schemas"]["StationRef"];
            /** @description By the timetable, from the arrival at `from` to the departure at `to`, which may be another station of the city. */
            wait_minutes: number;
        };
        ChangeFeeRate: {
            /**
             * @description The lower of the two prices, the old price, or their difference.
             * @enum {string}
             */
            of: "lower" | "old" | "difference";
            percent: number;
        };
        ChangePeriod: {
            /**
             * Format: date-time
             * @description The end of the period, in the boarding station's offset.
             */
            before: string;
            /** @description To a train on a later date; null if not allowed. */
            later: components["schemas"]["ChangeFeeRate"] | null;
            /** @description To a train on the ticket's date or earlier; null if not allowed. */
            not_later: components["schemas"]["ChangeFeeRate"] | null;
        };
        ChannelReceipt: {
            /** @enum {string} */
            outcome: "taken" | "try_again" | "refused";
            /** @description The service's response. */
            said: string;
        };
        ChartTicket: {
            /** @description The reference on the ticket. */
            booking_reference: string;
            /** @enum {string} */
            channel: "web" | "counter" | "agency";
            /** @description Class code. */
            class: string;
            /** @description Empty without a seat. */
            coach: string;
            /** @description Index into `stops`. */
            from: number;
            /** @description The departure no longer carries it. It is about to be moved or refunded. */
            lost: boolean;
            order_id: string;
            /** @enum {string} */
            passenger_type: "adult" | "child" | "student" | "disabled";
            /** @enum {string} */
            place: "seat" | "standing" | "lap" | "none";
            /** @description The order's short reference. */
            reference: string;
            seat: string;
            /** @enum {string} */
            status: "held" | "sold" | "checked_in";
            /** @description Paid through the sandbox. */
            test: boolean;
            ticket_id: string;
            /** @description Index into `stops`. */
            to: number;
        };
        CheapestClasses: {
            /** @description As in ClassOffer. */
            child_price?: components["schemas"]["Money"];
            /** @description The class of each leg, in order of travel. */
            classes: string[];
            price: components["schemas"]["Money"];
        };
        CheckIn: {
            /** @description What the code says: `CP1...`; of a `U2` code its bytes in base64url. */
            barcode: string;
            /** @description The run that the gate serves, if it is one only: tickets for others are refused as `other_departure`. */
            departure_id?: string;
            /**
             * Format: date-time
             * @description When the gate saw the ticket, if it could not tell at once.
             */
            seen_at?: string;
        };
        ClassOffer: {
            /** @description Seats available for the whole journey. */
            available: number;
            /** @description Of one child with a seat. Only with `child_prices`, and where there is a fare. */
            child_price?: components["schemas"]["Money"];
            /** @description What the API calls the class. */
            class: string;
            /** @description Name in Chinese. */
            name: string;
            /** @description Name in English. */
            name_en: string;
            /** @description Of one adult; null where there is no fare, so that it cannot be bought. */
            price: components["schemas"]["Money"] | null;
            /** @description Only when no single seat is free for the whole journey: the number of parts, at most three, in which one passenger can get seats by changing seat on the way. Order it with `relay`. */
            relay?: number;
            /** @description Standing places available for the whole journey; only for classes that allow standing. */
            standing?: number;
        };
        ClientSecret: {
            client_id: string;
            /** @description Store it: it cannot be retrieved again. */
            client_secret: string;
        };
        ClientToken: {
            access_token: string;
            /** @description Seconds. */
            expires_in: number;
            /** @enum {string} */
            token_type: "Bearer";
        };
        ClosedDays: {
            days: {
                books: {
                    /** @enum {string} */
                    account: "sandbox" | "customer_funds" | "revenue" | "fees" | "alipay" | "wechat_pay" | "stripe" | "counter" | "balances" | "payouts" | "reversals";
                    balance: components["schemas"]["Money"];
                    change: components["schemas"]["Money"];
                }[];
                /** Format: date */
                day: string;
            }[];
            next_cursor: string | null;
        };
        ClusterNode: {
            /** @description Where it serves HTTP. */
            address: string;
            /** @description The last journal row that it has applied. */
            applied_seq: number;
            catalog_version: number;
            /** @description Of the keys in its key file, separated by spaces. */
            key_fingerprints: string;
            /** @description Journal rows that it has yet to apply. */
            lag_rows: number;
            name: string;
            /** @description While it has one, it is not elected. */
            problems: components["schemas"]["ClusterNodeProblem"][];
            release: string;
            /**
             * @description `unfit`: it has `problems`. `lost`: no report for 5 seconds.
             * @enum {string}
             */
            role: "leader" | "follower" | "starting" | "unfit" | "lost";
            /** @description The age of its last report. */
            seen_ms_ago: number;
        };
        ClusterNodeProblem: {
            /** @description `clock_skew`, `name_taken`, `settings_differ`, `too_few_connections`, `database_behind` or `cannot_follow`. Releases may add others. */
            code: string;
            /** @description The values concerned, such as the names of settings. May be empty. */
            detail: string;
        };
        ClusterStatus: {
            /** @description Rises with every takeover. */
            epoch?: number;
            /** @description The last row of the sales journal. */
            journal_seq?: number;
            /** @description The name of the node that holds the lease. */
            leader?: string;
            /** @enum {string} */
            mode: "embedded" | "cluster";
            nodes: components["schemas"]["ClusterNode"][];
            /** @description Whether commits wait for a standby. */
            synchronous_replication?: boolean;
            synchronous_standbys?: number;
        };
        Coach: {
            /** @description Classes of its seats. */
            classes: string[];
            /** @description As printed. */
            number: string;
            /** @description Coach type. */
            type: string;
        };
        /**
         * @description What happens to tickets that would lose their train, stop or seat. `refuse`: the version is not activated. `move`: to another train that has room, else refunded. `refund`: in full.
         * @enum {string}
         */
        ConflictPolicy: "refuse" | "move" | "refund";
        CounterResult: {
            /** @description Cash that is still due back. */
            cash_due: components["schemas"]["Money"];
            /** @description What this request paid out: hand it to the buyer. A repeated request names the same amount, and pays nothing more. */
            cash_paid_out: components["schemas"]["Money"];
            order: components["schemas"]["Order"];
        };
        Customer: {
            account_id: string;
            /** Format: date-time */
            created_at: string;
            /**
             * Format: date-time
             * @description Null while the account is active.
             */
            disabled_at: string | null;
            /** @description Null when there is none. */
            email: string | null;
            /** @description Never true for a guest. */
            email_confirmed: boolean;
            /**
             * @description A guest belongs to one counter sale and cannot sign in.
             * @enum {string}
             */
            kind: "registered" | "guest" | "api_client";
            /** @enum {string} */
            language: "zh" | "en";
            /** @description The name of the account's first traveller. */
            name: string | null;
            /** @description In E.164 form. */
            phone: string | null;
            /** @description The account has a role. */
            staff: boolean;
            /** @enum {string} */
            status: "active" | "disabled";
            /** @description Of a guest: `guest:` and the id. */
            username: string;
        };
        CustomerDetail: {
            account_id: string;
            /** Format: date-time */
            created_at: string;
            /**
             * Format: date-time
             * @description Null while the account is active.
             */
            disabled_at: string | null;
            /** @description Null when there is none. */
            email: string | null;
            /** @description Never true for a guest. */
            email_confirmed: boolean;
            /**
             * @description A guest belongs to one counter sale and cannot sign in.
             * @enum {string}
             */
            kind: "registered" | "guest" | "api_client";
            /** @enum {string} */
            language: "zh" | "en";
            /** @description The name of the account's first traveller. */
            name: string | null;
            /** @description In E.164 form. */
            phone: string | null;
            /** @description The account has a role. */
            staff: boolean;
            /** @enum {string} */
            status: "active" | "disabled";
            /** @description The oldest 200 of the account's list. */
            travellers: {
                /** @description Masked. */
                document_number: string;
                /** @description Null without a document. */
                document_type: components["schemas"]["DocumentType"] | null;
                name: string;
                type: components["schemas"]["PassengerType"];
            }[];
            /** @description Of a guest: `guest:` and the id. */
            username: string;
        };
        CustomerMatch: {
            account_id: string;
            /** Format: date-time */
            created_at: string;
            /**
             * Format: date-time
             * @description Null while the account is active.
             */
            disabled_at: string | null;
            /** @description Null when there is none. */
            email: string | null;
            /** @description Never true for a guest. */
            email_confirmed: boolean;
            /**
             * @description A guest belongs to one counter sale and cannot sign in.
             * @enum {string}
             */
            kind: "registered" | "guest" | "api_client";
            /** @enum {string} */
            language: "zh" | "en";
            /**
             * @description The field that matched.
             * @enum {string}
             */
            matched: "account_id" | "username" | "email" | "phone" | "document" | "name";
            /** @description The traveller whose name or document matched. */
            matched_name?: string;
            /** @description The name of the account's first traveller. */
            name: string | null;
            /** @description In E.164 form. */
            phone: string | null;
            /** @description The account has a role. */
            staff: boolean;
            /** @enum {string} */
            status: "active" | "disabled";
            /** @description Of a guest: `guest:` and the id. */
            username: string;
        };
        Dashboard: {
            /** Format: date-time */
            as_of: string;
            /** @description The next eight. Needs `listDepartures`. */
            departures?: components["schemas"]["BoardDeparture"][];
            /** @description Needs `listLetters`. */
            emails?: {
                /** @description In the last 14 days. */
                failed: components["schemas"]["BoundedCount"];
                /** @description A mail server is set. */
                sending: boolean;
                waiting: number;
            };
            health?: components["schemas"]["DashboardHealth"];
            /** @description Needs `listFailedPayments`. */
            payments?: {
                /** @description Ended without money. */
                failed_today: components["schemas"]["BoundedCount"];
                /** @description The provider has not given a result. */
                retrying: components["schemas"]["BoundedCount"];
            };
            /** @description Needs `listServiceFailures`. */
            providers?: {
                /** @description Entries of `listServiceFailures` that occurred in the last 24 hours. */
                recent_errors: number;
            };
            /** @description Needs `listPayouts`. */
            refunds?: {
                due: components["schemas"]["BoundedCount"];
                /** @description Those that the provider rejected or did not answer. */
                failing: components["schemas"]["BoundedCount"];
                open_disputes: components["schemas"]["BoundedCount"];
            };
            /** @description Needs `getSalesReport`. */
            sales?: {
                last_week: components["schemas"]["DashboardSales"];
                today: components["schemas"]["DashboardSales"];
            };
            /** @description Needs `listDrafts`. */
            unsellable?: components["schemas"]["Unsellable"];
            /** @description False: reporting.db is behind the journal, and the sums lack the latest sales. */
            up_to_date: boolean;
            /** @description Needs `listDepartures`. */
            waitlist?: {
                /** @description The five with the most waiting passengers. */
                departures: components["schemas"]["BoardDeparture"][];
                /** @description Waitlist orders with a paid deposit. */
                orders: number;
                passengers: number;
            };
        };
        /** @description Needs `listJobs`. */
        DashboardHealth: {
            /** @description The last run of the daily backup job. */
            backup: {
                /** Format: date-time */
                ended_at: string | null;
                /** @enum {string} */
                status: "not_scheduled" | "never_ran" | "done" | "failed";
            };
            /** @description The files in the data folder in which the server has met damage since it started. */
            damaged_stores: string[];
            /** @description Of the data folder; null if it cannot be read. */
            disk: {
                free_bytes: number;
                total_bytes: number;
            } | null;
            /** @description The daily jobs whose last run failed. */
            failed_jobs: string[];
            journal: {
                commands_waiting: number;
                /** @description Since the server started. */
                failed_snapshots: number;
                /** @description The last durable row. */
                position: number;
                /** @description Nothing can be sold until there is space. */
                storage_full: boolean;
            };
            /** @description store.db */
            order_store: {
                /** @description Failed updates since the server started. */
                failures: number;
                /** @description Journal rows that it does not have yet. */
                lag_rows: number;
                /** @description It is not updated again until a restart. */
                stopped: boolean;
            };
            /** @description reporting.db */
            reporting_store: {
                /** @description Failed updates since the server started. */
                failures: number;
                /** @description Journal rows that it does not have yet. */
                lag_rows: number;
            };
        };
        DashboardSales: {
            /** Format: date */
            date: string;
            /** @description The whole day by the hour of the operator's clock, 0 to 23. */
            hours: {
                /** @description In minor units. */
                revenue: number;
                tickets: number;
            }[];
            orders: number;
            refunded: components["schemas"]["Money"];
            refunded_tickets: number;
            revenue: components["schemas"]["Money"];
            /** @description As in the sales report, like the other sums. */
            tickets: number;
            /**
             * Format: date-time
             * @description The sums count sales before this time: the end of the current quarter hour, on that day.
             */
            until: string;
        };
        DelayRun: {
            /** @description The station from which on the delay applies, by code or name; default: the first. Earlier stops keep their delays. */
            from?: string;
            /** @description 0 clears the delay. */
            minutes: number;
        };
        DemoAccount: {
            /** @description Password. */
            password: string;
            /** @description Username. */
            username: string;
        };
        Departure: {
            classes: components["schemas"]["DepartureClass"][];
            coaches: components["schemas"]["Coach"][];
            /**
             * Format: date
             * @description Service day.
             */
            date: string;
            /** @description As asked. */
            departure_id: string;
            /** @description See Journey. */
            fares_assumed: boolean;
            /** @description Name of the formation. */
            formation: string;
            /** @description See Journey. */
            formation_assumed: boolean;
            /** @description Kind of service. */
            kind: string;
            /** @description The feed has no train numbers. */
            number_assumed: boolean;
            numbers: string[];
            /** @description Inside the presale window, not yet left its first stop, not cancelled, and its sales are open. */
            on_sale: boolean;
            /** @description The operator has stopped selling it for now: seats are still counted, but orders and waitlist requests are refused with `sales_closed`. */
            sales_closed: boolean;
            /** @description Train number as shown. */
            service: string;
            status: components["schemas"]["LegStatus"];
            stops: components["schemas"]["Stop"][];
        };
        DepartureBoard: {
            /**
             * Format: date
             * @description The first day shown.
             */
            date: string;
            departures: components["schemas"]["BoardDeparture"][];
            /** @description Absent on the last page. */
            next_cursor?: string;
            /** @description Departures on all pages. */
            total: number;
            /** @description False while the reporting store is behind the journal, so that the latest sales may be missing. */
            up_to_date: boolean;
        };
        DepartureChart: {
            blocks: {
                coach: string;
                /** @description Index into `stops`. */
                from: number;
                seat: string;
                /** @description Index into `stops`. */
                to: number;
            }[];
            classes: {
                class: string;
                class_name: string;
                class_name_en: string;
                seats: number;
                /** @description Sold tickets on each segment. */
                sold: number[];
            }[];
            /** @description Absent if the catalog no longer has the seats with which the departure was sold. */
            coaches?: {
                coach: string;
                seats: {
                    class: string;
                    /** @enum {string} */
                    position: "window" | "middle" | "aisle" | "lower_berth" | "middle_berth" | "upper_berth" | "other";
                    seat: string;
                }[];
            }[];
            departure: components["schemas"]["BoardDeparture"];
            /** @description Empty if it is not known any more. */
            formation: string;
            /** @description Delays, blocks and other changes are accepted: it is in the timetable, and neither cancelled nor over. */
            operable: boolean;
            /** @description The quota plan in force. Absent if none applies, or the departure is cancelled or finished. */
            quota?: {
                bid_prices: boolean;
                name: string;
                protections: {
                    /** @description Only passengers who board at these stops; empty: any. */
                    boards_at: number[];
                    /** @description Only these sales channels; empty: any. */
                    channels: string[];
                    /** @description Index into `stops`. */
                    from: number;
                    releases: {
                        left_permille: number;
                        minutes_before: number;
                    }[];
                    seats: {
                        class: string;
                        /** @description What is left after the releases so far. */
                        now: number;
                        planned: number;
                    }[];
                    /** @description Only journeys of at least so many segments may have these seats. */
                    segments_min: number;
                    /** @description Index into `stops`. */
                    to: number;
                }[];
            };
            /** @description No ticket is `lost`. */
            settled: boolean;
            stops: components["schemas"]["BoardStop"][];
            /** @description Held or sold, by coach and seat; then those without a seat. */
            tickets: components["schemas"]["ChartTicket"][];
            /** @description False while the reporting store is behind the journal, so that the latest sales may be missing. */
            up_to_date: boolean;
            /** @description One entry for each choice of a waiting order, first paid first. */
            waitlist: {
                accepts_standing: boolean;
                class: string;
                /**
                 * Format: date-time
                 * @description The waitlist deadline.
                 */
                closes_at: string;
                /** @description Index into `stops`. */
                from: number;
                order_id: string;
                /** Format: date-time */
                paid_at: string;
                passengers: number;
                /** @description The order's short reference. */
                reference: string;
                /** @description Index into `stops`. */
                to: number;
            }[];
        };
        DepartureClass: {
            /** @description What the API calls the class. */
            class: string;
            /** @description Name in Chinese. */
            name: string;
            /** @description Name in English. */
            name_en: string;
            /** @description How many seats there are. */
            seats: number;
        };
        DepartureImpact: {
            orders: number;
            passengers: number;
            /** @description Held or sold tickets that would lose their train or their seat. */
            tickets: number;
            /** @description Orders that wait for something that would no longer run. */
            waiting_orders: number;
            /** @description Those that would be moved to another departure or refunded. */
            without_place: number;
        };
        DeparturePassengers: {
            /** @description Erased passengers are left out. */
            passengers: {
                /** @description Masked. */
                document_number: string;
                name: string;
                ticket_id: string;
            }[];
            /** @description False while the reporting store is behind the journal, so that the latest sales may be missing. */
            up_to_date: boolean;
        };
        /** @description A departure's operating status and the bookings that depend on it. */
        DepartureRun: {
            /** @description Seats withheld from sale, by coach and stretch. */
            blocked: {
                coach: string;
                from: components["schemas"]["StationRef"];
                seats: string[];
                to: components["schemas"]["StationRef"];
            }[];
            departure_id: string;
            /** @description The coaches. */
            formation: string;
            kind: string;
            numbers: string[];
            runs_from: components["schemas"]["StationRef"];
            runs_to: components["schemas"]["StationRef"];
            /** @description The operator has stopped selling it for now: seats are still counted, but orders and waitlist requests are refused with `sales_closed`. */
            sales_closed: boolean;
            service: string;
            /** @description Every passenger affected by a change has been moved or refunded. */
            settled: boolean;
            /** @enum {string} */
            status: "runs" | "shortened" | "cancelled" | "over";
            stops: {
                delay_minutes: number;
                /** @description Only where it is known. */
                platform?: string;
                /** @description Present if a realtime feed says that the train does not stop here. */
                skipped?: boolean;
                station: components["schemas"]["StationRef"];
            }[];
            /** @description Held or sold, and not given back. */
            tickets: number;
            /** @description Orders that wait for seats. */
            waiting: number;
        };
        DeviceAnswer: {
            /** @description Sign it in? */
            accept: boolean;
            /** @description With yes: what the other device shows. */
            number?: number;
        };
        DeviceSecret: {
            /** @description Of the device that asked. */
            secret: string;
        };
        DeviceSignIn: {
            /**
             * Format: date-time
             * @description Until when it can be answered.
             */
            expires_at: string;
            /** @description What the other device opens. */
            link: string;
            /** @description To be typed on the other device. */
            number: number;
            /** @description The same as a picture. */
            qr_svg: string;
            /** @description Only the device that shows it gets the session. */
            secret: string;
            /** @description Names the request; everybody may know it. */
            sign_in_id: string;
        };
        /** @enum {string} */
        DocumentType: "resident_id" | "passport" | "hk_macau_permit" | "taiwan_permit" | "foreigner_residence";
        Draft: {
            /** @description Null: the command line. */
            author: string | null;
            /** @description The number of edited entities. */
            changes: number;
            comment: string;
            /** Format: date-time */
            created_at: string;
            failure: {
                /** Format: date-time */
                at: string;
                code: string;
                conflicts?: components["schemas"]["DraftEntityName"][];
                detail: string;
                detail_zh: string;
                /** @enum {string} */
                during: "upload" | "activation";
                field?: string;
                problems?: components["schemas"]["CatalogProblem"][];
                reason?: string;
                remedy?: string;
                remedy_zh?: string;
                /** @description Of an import, or a draft with a feed. */
                risks?: components["schemas"]["ImportRisk"][];
            } | null;
            feed: {
                format: string;
                replaces_all?: boolean;
                report?: components["schemas"]["ImportReport"];
            } | null;
            id: string;
            name: string;
            progress: {
                percent: number;
                stage: string;
            } | null;
            /** @description Rises with each change. In quotes, it is the draft's ETag. */
            revision: number;
            schedule: {
                /** Format: date-time */
                at: string;
                comment: string;
                on_conflict: components["schemas"]["ConflictPolicy"];
            } | null;
            /** @enum {string} */
            state: "open" | "importing" | "scheduled" | "activating" | "activated";
            /** Format: date-time */
            updated_at: string;
            /** @description The version that it was activated as. */
            version: number | null;
        };
        /** @description `areas/{name}` */
        DraftArea: {
            name?: string;
            stations: string[];
        };
        /** @description `area-fares/{from},{to}[,{class}[,{type}]]` */
        DraftAreaFare: {
            /** @description In minor units. */
            amount: number;
            class?: string | null;
            from?: string | null;
            to?: string | null;
            type?: string | null;
        };
        /** @description `bands/{class}[,{kind}[,{berth}]]` */
        DraftBands: {
            berth?: string | null;
            class?: string;
            kind?: string | null;
            rows: {
                /** @description In minor units. */
                amount?: number;
                km_from: number;
                km_to: number;
                parts?: {
                    air_conditioning?: number;
                    fast?: number;
                    fees?: number;
                    seat?: number;
                    sleeper?: number;
                } | null;
            }[];
        };
        /** @description `calendars/{name}`, and without a name the `days` of a service. */
        DraftCalendar: {
            added?: string[];
            /** Format: date */
            from?: string | null;
            name?: string;
            removed?: string[];
            /** Format: date */
            until?: string | null;
            /** @description 1 is Monday. */
            weekdays?: number[];
        };
        DraftChange: {
            /** @description The entity with the edit; null if it is deleted. */
            after: {
                [key: string]: unknown;
            } | null;
            /** @description The entity without the edit; null if there is none. */
            before: {
                [key: string]: unknown;
            } | null;
            collection: components["schemas"]["DraftCollection"];
            /** @description Another version has changed the entity since. */
            conflict: boolean;
            /** @enum {string} */
            edit: "added" | "changed" | "removed";
            key: string;
            /** @description The names of the stations that it refers to, by code. */
            station_names: {
                [key: string]: string;
            };
        };
        /** @description `classes/{code}` */
        DraftClass: {
            code?: string;
            name_en: string;
            name_zh: string;
            standing_percent?: number;
        };
        /** @description `coach-layouts/{type}` */
        DraftCoachLayout: {
            blocks: {
                berths?: string;
                class: string;
                compartments?: number;
                first_row?: number;
                /** @enum {string} */
                labels?: "letter" | "number";
                letters?: string;
                missing?: string[];
                /** @enum {string} */
                numbering?: "side" | "berth";
                rows?: number;
                seats?: string[];
                sides?: number;
            }[];
            type?: string;
        };
        /** @enum {string} */
        DraftCollection: "network" | "stations" | "transfer-times" | "sale-times" | "classes" | "coach-layouts" | "formations" | "formation-rules" | "calendars" | "services" | "departures" | "fare-settings" | "fares" | "rates" | "discounts" | "areas" | "area-fares" | "bands" | "festivals" | "rule-sets" | "quotas" | "invoice-terms" | "selling-settings" | "fare-rules";
        /** @description `departures/{departure_id}` or `departures/{service},{date}`. What is left out is as in the service. */
        DraftDeparture: {
            /** Format: date */
            date?: string;
            formation?: string | null;
            runs?: boolean;
            service?: string;
            stops?: components["schemas"]["DraftStop"][] | null;
        };
        /** @description `discounts/{type}` */
        DraftDiscount: {
            /** @description Of the adult price. */
            percent: number;
            type?: string;
        };
        DraftEdit: {
            collection: components["schemas"]["DraftCollection"];
            /** @description Required if the entity exists. */
            etag?: string;
            /** @description As in a path; none for a document. */
            key?: string;
            /** @description Null deletes the entity. */
            value: components["schemas"]["DraftValue"] | null;
        };
        DraftEntity: components["schemas"]["DraftValue"] & {
            /** @description `added`, `changed` or `removed` if the draft has edited it. */
            edit: string | null;
            etag: string;
            /** @description For its path. */
            key: string;
            /** @description The names of the stations that it refers to, by code. */
            station_names?: {
                [key: string]: string;
            };
        };
        DraftEntityName: {
            collection: components["schemas"]["DraftCollection"];
            key: string;
        };
        /** @description `fares/{from},{to},{class}[,{kind}]` */
        DraftFare: {
            /** @description In minor units. */
            amount: number;
            class?: string;
            from?: string;
            kind?: string | null;
            to?: string;
        };
        /** @description `fare-rules`, with the keys of fares.toml. */
        DraftFareRules: {
            executed?: {
                cap_percent?: number;
                floor_percent?: number;
                rounding?: components["schemas"]["Rounding"];
            };
            multiplier?: {
                classes?: string[];
                days_ahead?: {
                    from?: number;
                    /** @description Exclusive. */
                    until?: number;
                };
                departs?: {
                    from: string;
                    until: string;
                };
                group: string;
                kinds?: string[];
                load_permille?: {
                    from?: number;
                    /** @description Exclusive. */
                    until?: number;
                };
                name?: string;
                numbers?: string[];
                /** @enum {string} */
                on?: "executed" | "public";
                permille: number;
                travel?: {
                    /** Format: date */
                    from: string;
                    /** Format: date */
                    until: string;
                }[];
                /** @description Digits; 1 is Monday. */
                weekdays?: string;
            }[];
            passenger_rule?: {
                /** @enum {string} */
                base?: "public" | "executed";
                cap_percent?: number;
                classes?: string[];
                floor_percent?: number;
                kinds?: string[];
                parts?: {
                    [key: string]: number;
                };
                percent?: number;
                rounding?: components["schemas"]["Rounding"];
                /** @enum {string} */
                type: "adult" | "child" | "student" | "disabled";
                /** Format: date */
                valid_from?: string;
                /** Format: date */
                valid_until?: string;
            }[];
        };
        /** @description `fare-settings` */
        DraftFareSettings: {
            assumed?: boolean;
            /** @description The imported area fares that depend on routes or times. They apply, but are not listed. */
            readonly conditional_fares?: number;
            /** @description That of `network`. */
            readonly currency?: string;
            readonly currency_exponent?: number;
            rounding_step: number;
        };
        /** @description `festivals/{name}` */
        DraftFestival: {
            name?: string;
            periods: {
                /** Format: date */
                from: string;
                /** Format: date */
                until: string;
            }[];
        };
        /** @description `formations/{name}` */
        DraftFormation: {
            coaches: {
                number?: string | null;
                type: string;
            }[];
            name?: string;
        };
        /** @description `formation-rules` */
        DraftFormationRules: {
            default: string;
            rules?: {
                formation: string;
                kind?: string | null;
                number?: string | null;
            }[];
        };
        /** @description `network` */
        DraftNetwork: {
            currency: string;
            name: string;
            url?: string | null;
            zone: string;
        };
        /** @description `quotas`, with the keys of quotas.toml. */
        DraftQuotas: {
            channels?: string[];
            plan?: {
                /** Format: date */
                from?: string;
                kind?: string;
                name: string;
                number?: string;
                /** @enum {string} */
                policy?: "first_come" | "bid_prices";
                protect?: {
                    boards_at?: string[];
                    channels?: string[];
                    class?: string;
                    min_segments?: number;
                    part?: string[];
                    percent?: number;
                    release?: {
                        hours: number;
                        left_percent: number;
                    }[];
                    seats?: number;
                }[];
                /** Format: date */
                until?: string;
                version: number;
            }[];
        };
        /** @description `rates/{class}[,{kind}]` */
        DraftRate: {
            class?: string;
            kind?: string | null;
            /** @description In minor units. */
            minimum?: number;
            minor_per_1000_km: number;
        };
        /** @description `rule-sets/{id}`, with the keys of a set in rules.toml. */
        DraftRuleSet: {
            /** @description Absent: no changes. */
            change?: {
                /** @enum {string} */
                after_departure?: "refused" | "until_day_ends";
                /** @enum {string} */
                boarding_station?: "kept" | "free";
                /** @enum {string} */
                cheaper?: "whole" | "by_refund_tiers";
                /** @enum {string} */
                destination?: "kept" | "free";
                /** @description Before departure: `8d`, `48h` or `30min`. */
                destination_at_least?: string;
                /** @description In minor units. */
                difference_minimum?: number;
                difference_percent_departed?: number;
                festival?: string;
                /** @description The deadline before departure: `2h` or `30min`. */
                last_moment?: string;
                last_moment_from?: {
                    last_moment?: string;
                    stations: string[];
                }[];
                rounding?: components["schemas"]["Rounding"];
                /** @description Before departure: `8d`, `48h` or `30min`. */
                stain_at_least?: string;
                tiers?: {
                    /** @description Before departure: `8d`, `48h` or `30min`. */
                    at_least?: string;
                    /** @enum {string} */
                    base?: "lower" | "old" | "difference";
                    percent: number;
                    /** @enum {string} */
                    to_day?: "any" | "not_later" | "later";
                    /** @enum {string} */
                    when?: "before_departure" | "after_departure";
                }[];
                /** @enum {string} */
                times?: "once" | "never" | "any";
            };
            channel?: string;
            id?: string | number;
            kinds?: string[];
            /** @description It has been in force, so only `valid_until` can change. */
            readonly locked?: boolean;
            name: string;
            numbers?: string[];
            pairs?: {
                ends: string[];
            }[];
            /** @description Sets with a lower one are tried first. */
            readonly position?: number;
            /** @description Absent: no refunds. */
            refund?: {
                /** @enum {string} */
                changed_tickets?: "allowed" | "refused";
                /** @enum {string} */
                days_are?: "hours" | "calendar";
                eight_day_stain_percent?: number;
                festival_stain_percent?: number;
                /** @description The deadline before departure: `2h` or `30min`. */
                last_moment?: string;
                last_moment_from?: {
                    last_moment?: string;
                    stations: string[];
                }[];
                /** @description In minor units. */
                minimum?: number;
                rounding?: components["schemas"]["Rounding"];
                tiers?: {
                    /** @description Before departure: `8d`, `48h` or `30min`. */
                    at_least: string;
                    percent: number;
                }[];
            };
            stations?: string[];
            /**
             * Format: date
             * @description The first day of sale.
             */
            valid_from: string;
            /** Format: date */
            valid_until?: string;
        };
        /** @description `sale-times/{station}` */
        DraftSaleTime: {
            station?: string;
            time: string;
        };
        /** @description `services/{key}` */
        DraftService: {
            calendar?: string | null;
            /** @description Instead of `calendar`. A text as in services.csv is accepted too. */
            days?: components["schemas"]["DraftCalendar"] | string | null;
            readonly exceptions?: {
                /** Format: date */
                date: string;
                key: string;
                runs: boolean;
            }[];
            formation: string;
            kind?: string | null;
            numbers: string[];
            route?: string | null;
            readonly service_id?: number | null;
            stops: components["schemas"]["DraftStop"][];
            zone?: string | null;
        };
        /** @description `stations/{code}` */
        DraftStation: {
            city?: string | null;
            code?: string;
            initials?: string | null;
            latitude?: number | null;
            longitude?: number | null;
            name: string;
            name_en?: string | null;
            other_names?: string[];
            pinyin?: string | null;
            zone?: string | null;
        };
        DraftStop: {
            alights?: boolean;
            /** @description `08:05`; the second day starts at `24:00`. */
            arrive?: string | null;
            boards?: boolean;
            depart?: string | null;
            distance_m?: number | null;
            /** @description Instead of `distance_m`. */
            km?: number;
            station: string;
        };
        DraftStops: {
            /** @description That of the service. */
            etag: string;
            stops: components["schemas"]["DraftStop"][];
        };
        /** @description `invoice-terms` and `selling-settings` have the keys of their TOML files, with dates as texts. */
        DraftTomlDocument: {
            [key: string]: unknown;
        };
        /** @description `transfer-times/{from},{to}` */
        DraftTransferTime: {
            allowed?: boolean;
            from?: string;
            minutes?: number | null;
            to?: string;
        };
        /** @description The fields of an entity, by collection. Those of its key may be left out. */
        DraftValue: components["schemas"]["DraftNetwork"] | components["schemas"]["DraftStation"] | components["schemas"]["DraftTransferTime"] | components["schemas"]["DraftSaleTime"] | components["schemas"]["DraftClass"] | components["schemas"]["DraftCoachLayout"] | components["schemas"]["DraftFormation"] | components["schemas"]["DraftFormationRules"] | components["schemas"]["DraftCalendar"] | components["schemas"]["DraftService"] | components["schemas"]["DraftDeparture"] | components["schemas"]["DraftFareSettings"] | components["schemas"]["DraftFare"] | components["schemas"]["DraftRate"] | components["schemas"]["DraftDiscount"] | components["schemas"]["DraftArea"] | components["schemas"]["DraftAreaFare"] | components["schemas"]["DraftBands"] | components["schemas"]["DraftFestival"] | components["schemas"]["DraftTomlDocument"] | components["schemas"]["DraftFareRules"] | components["schemas"]["DraftRuleSet"] | components["schemas"]["DraftQuotas"];
        EmailWish: {
            /** @description Another address. */
            email?: string;
            /** @description Needed with another address. */
            password?: string;
        };
        Empty: Record<string, never>;
        Entry: {
            /** @description for the header `Admission` of the order; good for one purchase */
            admission: string | null;
            /** Format: date-time */
            admission_ends_at: string | null;
            /** @description people who are let in before you */
            ahead: number;
            /** @description when to ask again */
            ask_after_ms: number;
            /** Format: date-time */
            let_in_at: string | null;
            /** @description how the record names you */
            person: string;
            /** @description 0: not drawn yet */
            place: number;
            /**
             * @description passed: the admission is over; come in again to wait once more
             * @enum {string}
             */
            status: "gathering" | "waiting" | "admitted" | "passed";
            /** @description An estimate; null if unknown. */
            wait_seconds: number | null;
        };
        ExtractPnrRequest: {
            api_key?: string;
            /** @description The operation's parameters as a JSON object in a string, instead of at the top level. */
            biz_content?: string;
            /** @description An http or https URL on a port and address that the operator allows. */
            callbackUrl?: string;
            /** @description Flights only: any JSON object of up to 5 levels and 32 KiB, which the terminal gets unchanged. */
            extra?: {
                [key: string]: unknown;
            } | string;
            /** @description true: every chosen terminal does it, as a task of its own. */
            for_each?: boolean | string | number;
            /** @description Only terminals of this group. */
            group?: string;
            /**
             * @description The kind of office that does the task. Needed only if you have both kinds and nothing else decides.
             * @enum {string}
             */
            kind?: "rail" | "air";
            /** @description The office that does the work. */
            office?: string;
            pnr?: string;
            /** @description From 1 (most urgent) to 5. */
            priority?: number | string;
            requestId?: string;
            sign?: string;
            /** @enum {string} */
            sign_type?: "MD5" | "HMAC-SHA256";
            /** @description The terminal that does the task. */
            terminal_id?: string | number;
            /** @description Terminal ids, as a list or with commas. One of them does the task. */
            terminal_ids?: (string | number)[] | string | number;
            /** @description Another name for `terminal_ids`. */
            terminals?: (string | number)[] | string | number;
            /** @description Seconds since 1970, or China Standard Time as 2026-11-21 00:00:00. */
            timestamp?: number | string;
            /** @description In any case. */
            username?: string;
        } | unknown | unknown;
        ExtractTicketNoRequest: {
            api_key?: string;
            /** @description The operation's parameters as a JSON object in a string, instead of at the top level. */
            biz_content?: string;
            /** @description An http or https URL on a port and address that the operator allows. */
            callbackUrl?: string;
            /** @description Flights only: any JSON object of up to 5 levels and 32 KiB, which the terminal gets unchanged. */
            extra?: {
                [key: string]: unknown;
            } | string;
            /** @description true: every chosen terminal does it, as a task of its own. */
            for_each?: boolean | string | number;
            /** @description Only terminals of this group. */
            group?: string;
            /**
             * @description The kind of office that does the task. Needed only if you have both kinds and nothing else decides.
             * @enum {string}
             */
            kind?: "rail" | "air";
            /** @description The office that does the work. */
            office?: string;
            pnr?: string;
            /** @description From 1 (most urgent) to 5. */
            priority?: number | string;
            requestId?: string;
            sign?: string;
            /** @enum {string} */
            sign_type?: "MD5" | "HMAC-SHA256";
            /** @description The terminal that does the task. */
            terminal_id?: string | number;
            /** @description Terminal ids, as a list or with commas. One of them does the task. */
            terminal_ids?: (string | number)[] | string | number;
            /** @description Another name for `terminal_ids`. */
            terminals?: (string | number)[] | string | number;
            /** @description Seconds since 1970, or China Standard Time as 2026-11-21 00:00:00. */
            timestamp?: number | string;
            /** @description In any case. */
            username?: string;
        } | unknown | unknown;
        FactorEnrolment: {
            /** @description What the authenticator shows now. */
            code: string;
            /** @description Password. */
            password: string;
            /** @description Of the authenticator that this one replaces. */
            present_code?: string;
            /** @description As it was drawn. */
            secret: string;
        };
        FactorRemoval: {
            /** @description Of the authenticator, or a recovery code. */
            code: string;
            /** @description Password. */
            password: string;
        };
        FactorSecret: {
            /** @description The same as a picture. */
            qr_svg: string;
            /** @description Base32, to be typed. */
            secret: string;
            /** @description otpauth://, to be scanned. */
            uri: string;
        };
        FailedPayments: {
            next_cursor: string | null;
            /** @description Declined, abandoned or replaced by another payment; newest first. */
            payments: {
                /** Format: date-time */
                ended_at: string;
                method: components["schemas"]["PaymentMethod"];
                order_id: string;
                payment_id: string;
                total: components["schemas"]["Money"];
            }[];
            /** @description Open payments that the server fails to check with the provider; at most 500, the same on every page. */
            retrying: {
                attempts: number;
                /** @description The last error. */
                message: string;
                method: components["schemas"]["PaymentMethod"];
                /** Format: date-time */
                next_attempt_at: string;
                payment_id: string;
                /** Format: date-time */
                since: string;
                total: components["schemas"]["Money"];
            }[];
            /** @description False: the latest ones may be missing. */
            up_to_date: boolean;
        };
        FareMatrix: {
            class: string;
            classes: string[];
            /** @description The entities of `fares` between these stations, in both directions. */
            fares: (components["schemas"]["DraftFare"] & {
                edit: string | null;
                etag: string;
                from: string;
                key: string;
                to: string;
            })[];
            /** @description How many of them, from the first, `fares` and `prices` cover. */
            priced_stations: number;
            /** @description The adult price before multipliers, in the direction of travel, where there is one. */
            prices: {
                /** @description In minor units. */
                amount: number;
                from: string;
                /** @description Of a fare for one kind of service. */
                kind: string | null;
                /** @enum {string} */
                source: "fare" | "area" | "band" | "rate";
                to: string;
            }[];
            service: string;
            service_kind: string | null;
            /** @description In the order of the first call at each. */
            stations: {
                code: string;
                name: string;
                name_en: string | null;
            }[];
        };
        Farewell: {
            password: string;
            /** @description Typed once more. */
            username: string;
        };
        FlightSegment: {
            /** @description A two-character airline code. It may be left out when `flight` starts with it. */
            airline?: string;
            /** @description A booking class such as Y. */
            cabin?: string;
            /** Format: date */
            date: string;
            /** @description CA1501, or 1501 with `airline`. */
            flight?: string | number;
            /** @description An IATA airport or city code. */
            from: string;
            /** @description An IATA airport or city code. */
            to: string;
        };
        Formations: {
            formations: {
                name: string;
                seats: number;
            }[];
        };
        GetTaskRequest: {
            leases?: string[];
            max?: number;
            /** @description Must match X-CP-Key. */
            terminal_id?: string;
            wait?: number;
        };
        Grant: {
            grant_id: number;
            role: string;
            /** @description `/` is the whole operator, `/acme` an agency that sells for it, `/acme/beijing` an office of that agency. */
            scope: string;
            /**
             * Format: date-time
             * @description When the grant expires; null if it is permanent.
             */
            until: string | null;
            username: string;
        };
        Grants: {
            grants: components["schemas"]["Grant"][];
        };
        GuestEmail: {
            email: string;
        };
        GuestOrders: {
            /** @description Where emails go. Only for the token of the checkout. */
            email?: string;
            /**
             * Format: date-time
             * @description Of the token.
             */
            expires_at: string;
            orders: components["schemas"]["Order"][];
        };
        GuestSession: {
            /**
             * Format: date-time
             * @description Until then it opens them.
             */
            expires_at: string;
            /**
             * Format: date-time
             * @description Until then the token can place orders.
             */
            ordering_ends_at: string;
            token: string;
        };
        GuestToken: {
            token: string;
        };
        HeldGrant: {
            grant_id: number;
            role: string;
            /** @description `/` is the whole operator, `/acme` an agency that sells for it, `/acme/beijing` an office of that agency. */
            scope: string;
            /**
             * Format: date-time
             * @description When the grant expires; null if it is permanent.
             */
            until: string | null;
        };
        HostCommand: {
            idempotencyKey?: string;
            /** @description Terminals only: the lease of the task whose command log gets this command. Needed only while the terminal holds several. */
            leaseId?: string;
            /** @description One or several commands: docs/agencies/host-commands.md. */
            text: string;
        };
        HostScreen: {
            /** @description "ok", or why not. */
            code: string;
            /** @description The same, for programs. */
            data: {
                [key: string]: unknown;
            };
            page: number;
            pages: number;
            text: string;
        };
        ImportFinding: {
            detail: string;
            file: string;
            /** @description From 1; 0 is the whole file. */
            line: number;
            /** @description What `reason` means, in words. */
            meaning?: string;
            meaning_zh?: string;
            reason: string;
            remedy?: string;
            remedy_zh?: string;
        };
        /** @description What an import read. In a draft, each list has its first 100 findings, and one of every further reason. */
        ImportReport: {
            departures: number;
            encodings: {
                [key: string]: string;
            };
            fares_assumed: boolean;
            findings: components["schemas"]["ImportFinding"][];
            formations_assumed: boolean;
            ignored: number;
            ignored_reasons: {
                [key: string]: number;
            };
            ignored_rows: components["schemas"]["ImportFinding"][];
            notes: components["schemas"]["ImportFinding"][];
            reasons: {
                [key: string]: number;
            };
            rejected: number;
            repaired: number;
            rows_read: {
                [key: string]: number;
            };
            runs: number;
            services: number;
            stop_times: number;
            stops: number;
        };
        /** @description Changes of one kind that an import makes only if they are accepted. See docs/operations/changing-the-catalog.md. */
        ImportRisk: {
            accepted: boolean;
            /** @description The first 20. */
            changes: {
                detail: string;
                detail_zh: string;
            }[];
            count: number;
            /** @enum {string} */
            kind: "fares" | "days" | "capacity" | "stations" | "tickets";
        };
        Invoice: {
            buyer: string;
            /** @description Of a credit note: number of its invoice. */
            corrects: string | null;
            /** Format: date */
            date: string;
            /** @enum {string} */
            kind: "invoice" | "credit_note";
            /** @description Year, then one after the other. */
            number: string;
            /** @description The order that it belongs to. */
            order_id: string;
            tax: components["schemas"]["Money"];
            /** @description Empty where none was given. */
            tax_number: string;
            total: components["schemas"]["Money"];
        };
        InvoiceBuyer: {
            address?: string;
            /**
             * @description ISO 3166-1, two letters.
             * @default CN
             */
            country?: string;
            /** @description As printed on the invoice. */
            name: string;
            /** @description Letters, digits, hyphens and dots. Spaces, full-width forms and case do not matter. */
            tax_number?: string;
        };
        Invoices: {
            invoices: components["schemas"]["Invoice"][];
        };
        IssueTicketRequest: {
            api_key?: string;
            /** @description The operation's parameters as a JSON object in a string, instead of at the top level. */
            biz_content?: string;
            /** @description An http or https URL on a port and address that the operator allows. */
            callbackUrl?: string;
            /** @description Flights only: any JSON object of up to 5 levels and 32 KiB, which the terminal gets unchanged. */
            extra?: {
                [key: string]: unknown;
            } | string;
            /** @description true: every chosen terminal does it, as a task of its own. */
            for_each?: boolean | string | number;
            /** @description Only terminals of this group. */
            group?: string;
            /**
             * @description The kind of office that does the task. Needed only if you have both kinds and nothing else decides.
             * @enum {string}
             */
            kind?: "rail" | "air";
            /** @description In CNY. The default is the fare that was reported for the booking. For a flight with neither, or with 0, the fare is not billed here. */
            maxFare?: string | number;
            /** @description The office that does the work. */
            office?: string;
            pnr?: string;
            /** @description From 1 (most urgent) to 5. */
            priority?: number | string;
            requestId?: string;
            sign?: string;
            /** @enum {string} */
            sign_type?: "MD5" | "HMAC-SHA256";
            /** @description The terminal that does the task. */
            terminal_id?: string | number;
            /** @description Terminal ids, as a list or with commas. One of them does the task. */
            terminal_ids?: (string | number)[] | string | number;
            /** @description Another name for `terminal_ids`. */
            terminals?: (string | number)[] | string | number;
            /** @description Seconds since 1970, or China Standard Time as 2026-11-21 00:00:00. */
            timestamp?: number | string;
            /** @description In any case. */
            username?: string;
        } | unknown | unknown;
        Job: {
            /** @description In the operator's zone. */
            daily_at: string;
            /** Format: date-time */
            ended_at: string | null;
            name: string;
            /** Format: date-time */
            next_run_at: string | null;
            /** @enum {string} */
            outcome: "never_ran" | "done" | "failed";
            paused: boolean;
            /** @description Now, or as soon as the one before is done. */
            running: boolean;
            /** @description What came of it the last time. */
            said: string;
            /** Format: date-time */
            started_at: string | null;
            text_en: string;
            text_zh: string;
        };
        Jobs: {
            jobs: components["schemas"]["Job"][];
        };
        Journey: {
            /** @description Between the legs, one fewer than these. Only in the answer to a search with more than from, to and date. */
            changes?: components["schemas"]["Change"][];
            /** @description The lowest price of the journey with seats for all passengers; null when a leg has no class left. Only with `changes`. */
            cheapest?: components["schemas"]["CheapestClasses"] | null;
            /** @description Of one leg: its classes. Of several: the classes that all of them have, with the fewest seats and the sum of the prices; may be none. */
            classes: components["schemas"]["ClassOffer"][];
            /** @description From the first departure to the last arrival. */
            duration_minutes: number;
            /** @description The feed had no fares: prices come from a table of ours. */
            fares_assumed: boolean;
            /** @description The feed named no coaches: they were chosen by the kind of service. */
            formation_assumed: boolean;
            /** @description In order of travel. */
            legs: components["schemas"]["Leg"][];
        };
        JourneyAlternative: {
            /** @description The body to send to `changes`, with its quote. */
            change: components["schemas"]["BookingChange"];
            /** @description The promo discount that the new tickets keep. */
            discount?: components["schemas"]["Money"];
            fee: components["schemas"]["Money"];
            /** @description The route from the first open leg on, with the trains that are kept. */
            legs: components["schemas"]["BookingLeg"][];
            to_pay: components["schemas"]["Money"];
            to_return: components["schemas"]["Money"];
            /**
             * Format: date-time
             * @description Of the quote.
             */
            valid_until: string;
        };
        JourneyAlternatives: {
            alternatives: components["schemas"]["JourneyAlternative"][];
            /** @description Why the list is empty, if there are routes but the journey cannot be changed to any of them. As in `Problem`. */
            refusal?: {
                code: string;
                detail: string;
                detail_zh: string;
            };
        };
        JourneyPassenger: {
            /** @description With all but its ends masked; empty without a document, or when it was erased. */
            document_number: string;
            document_type: components["schemas"]["DocumentType"] | null;
            /** @description Name; empty when it was erased. */
            name: string;
            on_lap: boolean;
            /** @description Their tickets for this journey, in order of travel. */
            ticket_ids: string[];
            type: components["schemas"]["PassengerType"];
        };
        /** @description Present while the passengers may take another route, or give up the journey, free of charge. */
        JourneyRemedies: {
            /** @description The first `leg` that is not travelled yet. */
            first_open_leg: number;
            /** @description Absent if no ticket is left to refund. */
            refund?: components["schemas"]["RefundOffer"];
            /** @description Also their later journeys, if they have any. */
            refund_with_return?: components["schemas"]["RefundOffer"];
        };
        Journeys: {
            /**
             * Format: date
             * @description The day asked for.
             */
            date: string;
            /** @description In order of departure or as asked for; those that have left are not listed. */
            journeys: components["schemas"]["Journey"][];
            /** @description There are more than those listed. A search with only from, to and date has it only if it is true. */
            more?: boolean;
        };
        KnownTraveller: {
            /** @description Not masked; empty without a document. */
            document_number: string;
            /** @description Null without a document. */
            document_type: components["schemas"]["DocumentType"] | null;
            name: string;
            traveller_id: string;
            type: components["schemas"]["PassengerType"];
        };
        Leg: {
            /** @description Only where it is known. */
            arrival_platform?: string;
            /**
             * Format: date-time
             * @description At `to`, in its local offset.
             */
            arrives_at: string;
            /** @description Only in the answer to a search with more than from, to and date. */
            classes?: components["schemas"]["ClassOffer"][];
            /**
             * Format: date-time
             * @description At `from`, in its local offset.
             */
            departs_at: string;
            /** @description The service on its service day. */
            departure_id: string;
            /** @description Only where it is known. */
            departure_platform?: string;
            /** @description Whole kilometres; null when the feed has no usable distances. */
            distance_km: number | null;
            /** @description From departure to arrival. */
            duration_minutes: number;
            /**
             * Format: date-time
             * @description The scheduled time plus the announced delay.
             */
            expected_arrives_at: string;
            /**
             * Format: date-time
             * @description The scheduled time plus the announced delay.
             */
            expected_departs_at: string;
            from: components["schemas"]["StationRef"];
            /** @description Kind of service. */
            kind: string;
            /** @description All numbers of the run. */
            numbers: string[];
            /**
             * Format: date-time
             * @description Only where it is not on sale yet: when it will be.
             */
            on_sale_at?: string;
            /** @description The operator has stopped selling it for now: seats are still counted, but orders and waitlist requests are refused with `sales_closed`. */
            sales_closed: boolean;
            /** @description Train number as shown; the numbers of one run are joined by a slash. */
            service: string;
            status: components["schemas"]["LegStatus"];
            to: components["schemas"]["StationRef"];
        };
        /**
         * @description How a leg runs on the day. `delayed`: it leaves or arrives late. `cancelled`: the train does not run, or not between these stations.
         * @enum {string}
         */
        LegStatus: "scheduled" | "delayed" | "cancelled";
        Letter: {
            attempts: number;
            /** @description Its text is still there. */
            can_retry: boolean;
            /**
             * Format: date-time
             * @description When it was sent or given up.
             */
            ended_at?: string;
            /** @enum {string} */
            kind: "confirm_email" | "recover_password" | "password_changed" | "new_sign_in" | "order_ticketed" | "order_refunded" | "order_moved" | "seats_found" | "train_cancelled" | "money_returned" | "waitlist_ended" | "seats_held" | "seats_seen" | "waitlist_joined" | "watch_stopped" | "schedule_changed" | "train_delayed" | "platform_changed" | "connection_missed" | "report" | "agency_notice" | "order_link" | "not_running" | "running_again";
            letter_id: string;
            /**
             * Format: date-time
             * @description While it waits.
             */
            next_attempt_at?: string;
            /** @description By the mail server the last time, or what went wrong. */
            said: string;
            /** @enum {string} */
            status: "failed" | "waiting" | "sent";
            /** @description Masked. */
            to: string;
            /** Format: date-time */
            written_at: string;
        };
        LetterProof: {
            /** @description and the code from the email. */
            code?: string;
            /** @description Without a token: what the asking device was given, */
            receipt?: string;
            /** @description The part of the email's link after `#`. */
            token?: string;
        };
        LettersPage: {
            /** @description Newest first. */
            letters: components["schemas"]["Letter"][];
            /** @description For the next page; null: there is none. */
            next_cursor: number | null;
            /** @description Whether a mail server is configured. */
            sending: boolean;
            /** @description The number of emails waiting to be sent. */
            waiting: number;
        };
        LogbookCheckpoint: {
            /** @description `CL1-NUMBER-HASH-SIGNATURE`: the number of the newest entry, its chain hash, which covers all earlier entries, and an Ed25519 signature of everything before the last dash. */
            checkpoint: string;
            /** @description Checks the signature; 32 bytes in hex. */
            public_key: string;
        };
        LogbookEntry: {
            /** @description The body, where it was understood. */
            asked: string;
            /**
             * Format: date-time
             * @description When.
             */
            at: string;
            /** @description From 1, without holes. */
            number: number;
            /** @description How it is now, or why it was refused; with status 0: how it was before. Without passengers' names; empty: there was none, or there is none any longer. */
            outcome: string;
            /** @description Address it came from, or `console`. */
            peer: string;
            /** @description The response status; 0 for the entry written before the change, whose result is in a later entry. */
            status: number;
            /** @description Method and path, or the order on the console. */
            what: string;
            /** @description Username; empty for the command line. */
            who: string;
        };
        LogbookPage: {
            /** @description Newest first. */
            entries: components["schemas"]["LogbookEntry"][];
            /** @description For the next page; null: there is none. */
            next_cursor: number | null;
        };
        LostGuestLink: {
            email: string;
            /** @description The reference of any order of the booking. Case, spaces and dashes do not matter. */
            reference: string;
        };
        LowestFare: {
            /** Format: date */
            date: string;
            /** @description For one adult. Null unless `status` is `available`. */
            price: components["schemas"]["Money"] | null;
            /**
             * @description The first of these that applies to a journey of the day. `not_bookable`: sales are closed or there is no fare. `no_service`: nothing runs, or everything has left or is cancelled.
             * @enum {string}
             */
            status: "available" | "not_on_sale_yet" | "sold_out" | "not_bookable" | "no_service";
        };
        LowestFares: {
            days: components["schemas"]["LowestFare"][];
        };
        Me: {
            /** @description 16 hex digits. */
            account_id: string;
            /**
             * Format: date-time
             * @description When it was opened.
             */
            created_at: string;
            /** @description The account's email address. */
            email: string;
            /** @description The address has been verified. */
            email_confirmed: boolean;
            /**
             * @description The language of emails to the account.
             * @enum {string}
             */
            language: "zh" | "en";
            /** @description Signing in asks for a code. */
            second_factor: boolean;
            /** @description Username. */
            username: string;
        };
        MeChange: {
            /**
             * @description The language of emails to the account.
             * @enum {string}
             */
            language: "zh" | "en";
        };
        Money: {
            /**
             * Format: int64
             * @description Whole minor units of the currency (fen, cents).
             */
            amount: number;
            /** @description ISO 4217 code. */
            currency: string;
            /** @description The number of decimals in `amount`, from ISO 4217: 0 for ISK, 3 for KWD. Absent when it is 2. */
            exponent?: number;
        };
        NewAccount: {
            /** @description Email address. Full-width forms are converted, and an international domain is stored as Punycode. An impossible address is refused with the reason. */
            email: string;
            /**
             * @description The language of emails to the account.
             * @default zh
             * @enum {string}
             */
            language?: "zh" | "en";
            /** @description 8 to 128 characters. */
            password: string;
            /** @description Letters, digits and . _ -; compared without case. */
            username: string;
        };
        NewAgencyKey: {
            addresses: string[];
            always_200: boolean;
            api_key: string;
            /** @description The default for tasks that name no callback address. */
            callback_url: string | null;
            /** Format: date-time */
            created_at: string;
            enabled: boolean;
            key_id: string;
            may_omit_time: boolean;
            name: string;
            /** @description The first letters of the api_key. */
            prefix: string;
            /** @description The key's rate limit. */
            requests_per_minute: number;
            /** @description The secret is shown once. */
            secret: string;
            /** @enum {string} */
            style: "kv_key" | "kv_append" | "top";
            /** @enum {string} */
            tier: "md5" | "hmac" | "raw";
            /** Format: date-time */
            used_at: string | null;
            /** @description Why the key cannot be used as configured: md5_not_allowed. */
            warnings?: {
                name: string;
                text_en: string;
                text_zh: string;
            }[];
            /** @description The secret is shown once. */
            webhook_secret: string;
        };
        NewAgencyMember: {
            /** @description Also grants the role `administrator` within `scope`. */
            administrator?: boolean;
            email?: string;
            /**
             * @description Of emails; `zh` by default.
             * @enum {string}
             */
            language?: "zh" | "en";
            /** @description Offices to grant. */
            offices?: string[];
            /** @description 8 to 128 characters. */
            password: string;
            /** @description The part that the user belongs to; by default the caller's. */
            scope?: string;
            /** @description All eight by default. */
            types?: ("query_av" | "book_pnr" | "extract_pnr" | "cancel_passenger" | "cancel_pnr" | "issue_ticket" | "extract_ticket_no" | "authorize_pnr")[];
            /** @description 3 to 64 letters, digits, `.`, `_` and `-`. */
            username: string;
        };
        NewAgencyTopUp: {
            /** @description CNY, from 10 to 50000, with at most two decimals: "100.50". */
            amount: string;
            /**
             * @description Where the buyer goes on; providers have a code for one and a page for the other.
             * @default computer
             * @enum {string}
             */
            device?: "computer" | "phone";
            /** @enum {string} */
            method: "alipay" | "wechat_pay" | "stripe" | "sandbox";
        };
        NewApiClient: {
            /** @description What it is, or whose. */
            title: string;
        };
        NewChallenge: {
            /** @description work or picture */
            kind: string;
        };
        NewChange: {
            /** @description Class code, e.g. second. */
            class: string;
            /** @description From a search. */
            departure_id: string;
            /** @description Station code (a name is understood, too). */
            from: string;
            /** @description What the quote for the same body answered: it is done at that cost, or refused. */
            quote?: string;
            /** @description Named seats, one for each passenger in the order of their tickets; left out: any seats, together when possible. */
            seats?: components["schemas"]["SeatChoice"][];
            /** @description Tickets of one leg of this order; left out or empty: all that are left. */
            ticket_ids?: string[];
            /** @description Station code (a name is understood, too). */
            to: string;
        };
        NewCounterOrder: {
            /** @description Receives the emails about the order. */
            email?: string;
            /**
             * @description Of the emails; `zh` if absent.
             * @enum {string}
             */
            language?: "zh" | "en";
            /** @description In order of travel. */
            legs: components["schemas"]["NewLeg"][];
            passengers: components["schemas"]["NewPassenger"][];
            phone?: string;
        };
        NewGrant: {
            role: string;
            /**
             * @description `/` is the whole operator, `/acme` an agency that sells for it, `/acme/beijing` an office of that agency.
             * @default /
             */
            scope?: string;
            /** Format: date-time */
            until?: string;
            username: string;
        };
        NewGuest: {
            email: string;
            /**
             * @description Of the emails; `zh` if absent.
             * @enum {string}
             */
            language?: "zh" | "en";
        };
        NewLeg: {
            /** @description Class code, e.g. second. */
            class: string;
            /** @description From a search. */
            departure_id: string;
            /** @description Station code (a name is understood, too). */
            from: string;
            /**
             * @description If no seats are free for the whole journey, it may be split into up to this many parts, with a different seat in each. All passengers change seats at the same stops; the parts share a `leg` and are refunded together. Cannot be combined with `seats`.
             * @default 1
             */
            relay?: number;
            /** @description Named seats, one for each passenger with a place of their own, in order; left out: any seats, together when possible. */
            seats?: components["schemas"]["SeatChoice"][];
            /**
             * @description Whether a standing ticket is acceptable; it costs the same as a seat. Cannot be combined with `seats`.
             * @default never
             * @enum {string}
             */
            standing?: "never" | "if_no_seat" | "only";
            /** @description Station code (a name is understood, too). */
            to: string;
            /** @description Seat preference, met where possible: letters in relative rows (`1A 1B 2F`), or `window`, `aisle`, `middle`, `lower`, `upper` with numbers (`window=2`), `together`. With `strictly`, the order fails with `wish_not_met` instead of taking other seats. Cannot be combined with `seats`. */
            wish?: string;
        };
        NewNotificationChannel: {
            /** @description Only these; none: all of them. */
            events?: ("ordered" | "waiting" | "seats_seen" | "over" | "trip_changed")[];
            /** @description One of `kinds`. */
            kind: string;
            /** @enum {string} */
            language?: "zh" | "en";
            name: string;
            /** @description What this kind needs: docs/guide/notifications.md. */
            settings: {
                [key: string]: string;
            };
        };
        NewOrder: {
            /** @description For children without an adult in this order: the caller's order of an adult who travels in the same class of the same departures, at least as far. */
            accompanies?: string;
            /** @description In order of travel. */
            legs: components["schemas"]["NewLeg"][];
            passengers: components["schemas"]["NewPassenger"][];
            /** @description As typed: case, spaces and full-width characters do not matter, and a blank one is no code. Refusals about it have the `field` `promo_code`. */
            promo_code?: string;
            /** @description What `order-quotes` answered to the same body: the order costs exactly that, or is refused. */
            quote?: string;
        };
        NewOrderNote: {
            text: string;
        };
        NewPassenger: {
            /** @description As on the document. Spaces, dashes, full-width forms and case do not matter. Required with `document_type`, unless the settings' `documents_required` is false: then adults and children may leave it out or empty. */
            document_number?: string;
            document_type?: components["schemas"]["DocumentType"];
            /** @description As on the document. Zero-width spaces are removed; a name with nothing visible is refused. */
            name: string;
            /**
             * @description A child under 6 without a place of its own: free, one for each adult of the order. Further ones get seats and pay the child's fare.
             * @default false
             */
            on_lap?: boolean;
            /** @default adult */
            type?: components["schemas"]["PassengerType"];
        };
        NewPayment: {
            /**
             * @description Where the buyer goes on; providers have a code for one and a page for the other.
             * @default computer
             * @enum {string}
             */
            device?: "computer" | "phone";
            method: components["schemas"]["PaymentMethod"];
        };
        NewPhone: {
            /** @description With the country code, unless it is a mobile number of mainland China. Separators and full-width digits do not matter. */
            phone: string;
        };
        NewPromoCode: {
            /**
             * Format: int64
             * @description Off the whole order, in minor units of the operator's currency.
             */
            amount_off?: number;
            /** @description 3 to 32 letters, digits and hyphens. It is stored in capitals, without spaces. */
            code: string;
            /**
             * Format: date
             * @description No train of the order is boarded before this date.
             */
            first_travel_date?: string;
            /**
             * Format: date
             * @description No train of the order is boarded after this date.
             */
            last_travel_date?: string;
            /** @description By all buyers together. */
            max_uses?: number;
            /** @description With this limit, guests cannot use the code. */
            max_uses_per_account?: number;
            /**
             * Format: int64
             * @description Of the order before the discount, in minor units.
             */
            minimum_total?: number;
            /** @description Either this or `amount_off`. */
            percent_off?: number;
            /**
             * Format: date-time
             * @description Orders may use it from then on.
             */
            valid_from?: string;
            /**
             * Format: date-time
             * @description Orders may use it before then.
             */
            valid_until?: string;
        };
        NewRefund: {
            /** @description What the quote for the same body answered: it is done at that cost, or refused. */
            quote?: string;
            /** @description Tickets of this order; left out or empty: all that are left. */
            ticket_ids?: string[];
        };
        NewReportSchedule: {
            /** @enum {string} */
            format: "csv" | "xlsx" | "pdf";
            /** @enum {string} */
            frequency: "daily" | "weekly" | "monthly";
            /** @enum {string} */
            lang: "zh" | "en";
            name: string;
            /** @description Email addresses. */
            recipients: string[];
            report: components["schemas"]["ReportName"];
        };
        NewRole: {
            /** @description Operations, by their `operationId`. */
            permissions: string[];
            title: string;
        };
        NewSale: {
            /** @default 0 */
            account_age_hours?: number;
            /** @default 300 */
            admission_seconds?: number;
            /** @default 100 */
            at_once?: number;
            /** Format: date-time */
            doors_at: string;
            /** Format: date-time */
            ends_at: string;
            /** @default 200000 */
            entries_max?: number;
            /** Format: date */
            first_date: string;
            /** Format: date */
            last_date: string;
            name: string;
            /** Format: date-time */
            opens_at: string;
            /** @default 600 */
            per_minute?: number;
            /** @description numbers; neither these nor stations: all */
            services?: string[];
            /** @description codes: services on which people get on there */
            stations?: string[];
        };
        NewSession: {
            /** @description Of the second factor, when the answer was `second_factor_required`. */
            code?: string;
            /** @description Password. */
            password: string;
            /**
             * @description Tokens that are refreshed instead of one for half a day.
             * @default false
             */
            renewable?: boolean;
            /** @description Username. */
            username: string;
        };
        NewShift: {
            /**
             * Format: int64
             * @description The cash in the drawer, in minor units.
             */
            opening_float: number;
        };
        NewShopPage: {
            /** @description Help pages are listed by this number, then by slug. */
            order?: number;
            /** @description Markdown of at most 100,000 bytes each, in at least one language. */
            text: {
                en?: string;
                zh?: string;
            };
            /** @description At most 240 bytes each. A language with a text needs a title. */
            title: {
                en?: string;
                zh?: string;
            };
        };
        NewWaiting: {
            /**
             * @description Also accept trains that are added to the timetable later: between the same stations, on the same day, in the same class, and no dearer than the deposit.
             * @default false
             */
            added_trains?: boolean;
            /**
             * @description How long before getting on the request ends.
             * @default 6h
             * @enum {string}
             */
            cut_off?: "20min" | "1h" | "2h" | "3h" | "6h" | "12h" | "1d" | "2d" | "3d" | "4d" | "5d" | "6d" | "7d";
            /**
             * Format: date-time
             * @description When the request ends, instead of `cut_off`; never later than the shortest cut-off.
             */
            ends_at?: string;
            /** @description Lap children are not allowed here: declare them when ordering. */
            passengers: components["schemas"]["NewPassenger"][];
            /** @description The acceptable choices, in order of preference. */
            wishes: components["schemas"]["NewWish"][];
        };
        NewWatchJob: {
            /**
             * Format: date-time
             * @description Do not search before this time.
             */
            begins_at?: string;
            /** @description Also accept a journey with one change, tried after all direct trains and based on the timetable when the job is created. `services` and `classes` apply to both trains. */
            changes?: boolean;
            /** @description Codes or Chinese names, best first. */
            classes: string[];
            /** @description On which to get on; any of them. */
            dates: string[];
            /** @description Dry run: do everything except place the order, once. The job then ends as `TOLD`, with `tried` in `news`. */
            dry?: boolean;
            /** @description Of the journey. */
            duration_max_minutes?: number;
            /** @description If there are not enough seats for everyone, book for at least this many passengers, in the order given. Default: all. */
            fewest?: number;
            /** @description A group name. Once one job in the group has ordered or notified, the others stop. */
            group?: string;
            /** @description In the local time of the boarding station. */
            leaves_from?: string;
            /** @description If earlier than `leaves_from`, the window ends on the morning after each date. */
            leaves_until?: string;
            /** @description Also accept a ticket for up to three more stops on the same train when quotas block the shorter one. Tried after all exact matches. `price_max` applies to the price paid. */
            longer?: boolean;
            /** @description None of these trains, matched like `services`. */
            not_services?: string[];
            /** @description Notify when seats are available, but do not order. */
            only_tell?: boolean;
            /** @description Lap children are not allowed. */
            passengers: components["schemas"]["NewPassenger"][];
            /** @description Of an adult's ticket, in the currency's minor unit */
            price_max?: number;
            /** @description Where no seat is free all the way, seats may be changed once on the train. */
            relay?: boolean;
            /** @description Seat or berth preference, in the syntax of `wish` in an order's leg: `window`, `lower=2`, `1A 1B strictly`. */
            seats?: string;
            /** @description Only these trains, best first; they rank before classes. Case, width and spaces are ignored, any number of a run matches, and `*` stands for any text: `G*`. Left out: any train. */
            services?: string[];
            /** @description Accept standing tickets for passengers without a seat. */
            standing?: boolean;
            /** @description If nothing is available, join the waitlist for all passengers on the exactly matching trains. The deposit is paid like any order. Until then the job keeps searching, and an order that it makes replaces the waitlist request. Once the deposit is paid, the job orders nothing else. Ignored with `only_tell` or `dry`. */
            waitlist?: boolean;
            /** @description Any of them. */
            ways: {
                /** @description A station's code or name, or a city: all its stations. */
                from: string;
                to: string;
            }[];
        };
        NewWish: {
            class: string;
            departure_id: string;
            /** @description Station code, name or city. */
            from: string;
            /**
             * @description Accept a standing ticket if no seat is left.
             * @default false
             */
            standing?: boolean;
            /** @description Station code, name or city. */
            to: string;
        };
        NotAnswered: {
            /** @description false */
            answered: boolean;
            /** @description A signed-in user has opened the request. */
            seen: boolean;
        };
        Notice: {
            /** Format: date-time */
            at: string;
            /** @description Of `delayed` and `connection_missed`. */
            delay_minutes?: number;
            /**
             * @description Present if the change gave a right to a refund or change without a fee.
             * @constant
             */
            fee_free?: true;
            /**
             * @description moved: tickets of a departure that does not run were changed for those of new_order_id. refunded: they were refunded in full. hold_ended: an unpaid order on it was cancelled. waitlist_granted: a waiting order has its seats. waitlist_ended: it waited in vain, its deposit went back. reseated: other coaches are run, some seats of the order have other numbers. waived: staff gave money back without a fee. schedule_changed: a catalog version changed its times, train number or seats. delayed: a train is late, or less late than was said. platform_changed: a train has a new platform. connection_missed: one of its trains can no longer be reached. not_running: a realtime feed has cancelled one of its trains, or a stop at which it gets on or off; the tickets can be changed or refunded without a fee. running_again: the feed has taken that back.
             * @enum {string}
             */
            kind: "moved" | "refunded" | "hold_ended" | "waitlist_granted" | "waitlist_ended" | "reseated" | "waived" | "schedule_changed" | "delayed" | "platform_changed" | "connection_missed" | "not_running" | "running_again";
            new_order_id: string | null;
            /** @description Rises. */
            number: number;
            order_id: string;
            returned: components["schemas"]["Money"];
        };
        Notices: {
            next_cursor: number | null;
            notices: components["schemas"]["Notice"][];
        };
        NotificationChannel: {
            events: string[];
            id: string;
            kind: string;
            /** @enum {string} */
            language: "zh" | "en";
            name: string;
        };
        NotificationChannels: {
            /** @description The key (VAPID) with which a browser subscribes for the kind web_push. */
            browser_key: string;
            channels: components["schemas"]["NotificationChannel"][];
            kinds: {
                name: string;
                settings: {
                    name: string;
                    required: boolean;
                    secret: boolean;
                }[];
            }[];
        };
        OpenSession: {
            /** @description From where it was opened or refreshed last; may be empty. */
            address: string;
            /** @description This request belongs to it. */
            current: boolean;
            /** @description What the device says of itself (`User-Agent`); may be empty. */
            device: string;
            /**
             * Format: date-time
             * @description When it ends unless it is refreshed.
             */
            ends_at: string;
            /**
             * Format: date-time
             * @description When the session began.
             */
            opened_at: string;
            session_id: string;
            /**
             * Format: date-time
             * @description When it was used last, to the minute.
             */
            used_at: string;
        };
        OperatorSetting: {
            choices?: {
                title: {
                    en: string;
                    zh: string;
                };
                value: string;
            }[];
            default: components["schemas"]["SettingValue"];
            /** @description What the server uses. */
            effective: components["schemas"]["SettingValue"];
            /** @enum {string} */
            group: "operator" | "invoices" | "sales" | "accounts" | "connections" | "disruptions";
            help: {
                en: string;
                zh: string;
            };
            /** @description Of tax rates, in thousandths. */
            max?: number;
            min?: number;
            name: string;
            /** @description The flag or file that takes precedence in this run, such as `--hold-seconds`. */
            overridden_by: string | null;
            title: {
                en: string;
                zh: string;
            };
            /** @enum {string} */
            type: "text" | "url" | "currency" | "zone" | "country" | "tax_rates" | "integer" | "choice";
            /** @enum {string} */
            unit?: "seconds" | "minutes" | "hours" | "days" | "percent";
            /** @description In the catalog. */
            value: components["schemas"]["SettingValue"];
        };
        OperatorSettings: {
            etag: string;
            settings: components["schemas"]["OperatorSetting"][];
            /** @description The catalog version in force. */
            version: number;
        };
        Order: {
            /** @description The id of the booking's first order. */
            booking_id: string;
            /** @description The reference of that order. Show this one to passengers. */
            booking_reference: components["schemas"]["OrderReference"];
            /** @description Only in the staff's order list and search. */
            channel?: components["schemas"]["OrderChannel"];
            /**
             * Format: date-time
             * @description When the seats were held.
             */
            created_at: string;
            /** @description Only in the staff's order list and search. Null if the account was erased. */
            customer?: components["schemas"]["OrderCustomer"] | null;
            /** @description What the promo code took off. `total` and the tickets' prices are after the discount. */
            discount?: components["schemas"]["Money"];
            /** @description What is still to be paid; null unless RESERVED or INIT. Of a change only what it costs beyond the old tickets. */
            due: components["schemas"]["Money"] | null;
            /**
             * Format: date-time
             * @description When the seats, or the place in the waitlist, are lost unless paid; null unless RESERVED or INIT.
             */
            hold_expires_at: string | null;
            /** @description The trains of the tickets, in order of travel. Empty without tickets. */
            legs: components["schemas"]["OrderLeg"][];
            /** @description 32 hex digits. */
            order_id: string;
            /** @description The promo code that was used; absent without one. */
            promo_code?: string;
            reference: components["schemas"]["OrderReference"];
            refunded: components["schemas"]["Money"];
            /** @description Of a change: the tickets that this order was given for. Until it is paid they are as good as before. */
            replaces: {
                fee: components["schemas"]["Money"];
                order_id: string;
                reference: components["schemas"]["OrderReference"];
                /** @description They may also be of other orders of the booking, or tickets that a disruption had refunded. */
                ticket_ids: string[];
            } | null;
            status: components["schemas"]["OrderStatus"];
            /** @description None while it waits for seats, or waited in vain. */
            tickets: components["schemas"]["Ticket"][];
            total: components["schemas"]["Money"];
            waits_for: components["schemas"]["Waiting"] | null;
        };
        OrderCash: {
            /** @description Due back in cash, for the whole booking. */
            due: components["schemas"]["Money"];
            movements: components["schemas"]["CashMovement"][];
            paid_out: components["schemas"]["Money"];
            taken: components["schemas"]["Money"];
            /** @description False while the reporting store is behind the journal: the latest movements may be missing. */
            up_to_date: boolean;
        };
        /**
         * @description A change has the channel of the order that it replaces.
         * @enum {string}
         */
        OrderChannel: "web" | "counter" | "agency";
        OrderCustomer: {
            customer_id: string;
            /** @enum {string} */
            kind: "registered" | "guest" | "api_client";
            username: string;
        };
        /** @description One train of an order. `service`, `from`, `to`, `departs_at` and `arrives_at` are what was sold, and never change. */
        OrderLeg: {
            /** @description A train that is offered because this one will be missed. No seats are held: change the tickets to take it. */
            alternative?: components["schemas"]["ScheduledLeg"];
            /** @description Likewise. */
            arrival_platform?: string;
            /**
             * Format: date-time
             * @description Likewise.
             */
            arrives_at: string | null;
            /**
             * Format: date-time
             * @description As sold. Null only for a ticket of release 0.1.0 whose service had left the timetable before the upgrade.
             */
            departs_at: string | null;
            /** @description The departure's present id. */
            departure_id: string;
            /** @description Present if it is known. */
            departure_platform?: string;
            /**
             * Format: date-time
             * @description When it arrives, likewise.
             */
            expected_arrives_at: string | null;
            /**
             * Format: date-time
             * @description When the train leaves: the present schedule plus any delay. Null like `departs_at`.
             */
            expected_departs_at: string | null;
            /** @description Its tickets can be refunded or changed without a fee. */
            fee_free: boolean;
            from: components["schemas"]["StationRef"];
            /** @description As in the tickets. */
            leg: number;
            /** @description The train and scheduled times now. Present if they are not those that were sold. */
            schedule_change?: components["schemas"]["ScheduledLeg"];
            /** @description Train number as sold. */
            service: string;
            status: components["schemas"]["LegStatus"];
            to: components["schemas"]["StationRef"];
        };
        OrderNote: {
            /** Format: date-time */
            at: string;
            note_id: number;
            order_id: string;
            staff: components["schemas"]["StaffMember"];
            /** @description Empty if the stored note is damaged. */
            text: string;
        };
        OrderNotes: {
            notes: components["schemas"]["OrderNote"][];
        };
        OrderQuote: {
            /** @description What the promo code took off. `total` and the tickets' prices are after the discount. */
            discount?: components["schemas"]["Money"];
            /** @description The promo code that was used; absent without one. */
            promo_code?: string;
            /** @description To be sent with the same body to orders. */
            quote: string;
            tickets: {
                from: components["schemas"]["StationRef"];
                /** @description Position in the body. */
                leg: number;
                /** @description Position in the body. */
                passenger: number;
                /** @enum {string} */
                place: "seat" | "standing" | "lap" | "none";
                price: components["schemas"]["Money"];
                to: components["schemas"]["StationRef"];
            }[];
            total: components["schemas"]["Money"];
            /** Format: date-time */
            valid_until: string;
        };
        /** @description A short name of the order that can be read out on the phone. It never changes. Two orders may share one, so use `order_id` as a key. */
        OrderReference: string;
        Orders: {
            /** @description Pass as `cursor` for the next page; null at the end. */
            next_cursor: string | null;
            /** @description Newest first. */
            orders: components["schemas"]["Order"][];
        };
        OrderSearch: {
            /** @description 50 unless given. */
            limit?: number;
            /** @description The text as it was typed or scanned; a binary barcode in base64url. */
            q: string;
            /**
             * @description With `booking`, each booking that has a match is listed once, as its latest order with valid tickets, or else its latest paid one.
             * @enum {string}
             */
            scope?: "order" | "booking";
        };
        OrderSearchResult: {
            orders: components["schemas"]["Order"][];
            /** @description More orders may match. */
            truncated: boolean;
            /** @description False while the index is catching up, as after an upgrade: orders or recent changes may be missing. */
            up_to_date: boolean;
        };
        /** @enum {string} */
        OrderStatus: "INIT" | "RESERVED" | "PAID" | "TICKETED" | "CANCELLED" | "EXPIRED" | "REFUNDED" | "CHANGED";
        OrderTimeline: {
            /** @description Null until the index has the order. */
            channel: components["schemas"]["OrderChannel"] | null;
            /** @description Null if the account was erased. */
            customer: components["schemas"]["OrderCustomer"] | null;
            entries: components["schemas"]["OrderTimelineEntry"][];
            /** @description False while the index is catching up, as after an upgrade: orders or recent changes may be missing. */
            up_to_date: boolean;
        };
        OrderTimelineEntry: {
            /** @description The total of `held`, the deposit of `waitlisted`, what was paid, or what goes back. Left out if zero. */
            amount?: components["schemas"]["Money"];
            /** Format: date-time */
            at: string;
            /** @enum {string} */
            cause?: "waived" | "disruption";
            delay_seconds?: number;
            fee?: components["schemas"]["Money"];
            /**
             * @description Later releases may add kinds.
             * @enum {string}
             */
            kind: "held" | "waitlisted" | "payment_started" | "payment_abandoned" | "late_payment" | "paid" | "granted" | "cancelled" | "expired" | "refunded" | "changed" | "change_completed" | "checked_in" | "delayed" | "schedule_changed" | "platform_changed" | "connection_missed" | "reseated" | "payout" | "payout_failed" | "external_refund" | "dispute_opened" | "dispute_lost" | "reversal_cancelled" | "confirmation_resent" | "not_running" | "running_again";
            /** @enum {string} */
            method?: "sandbox" | "alipay" | "wechat_pay" | "stripe" | "counter" | "balance";
            /** @description The other order of a change, or the one that a late payment bought instead. */
            other_order?: {
                order_id: string;
                reference: components["schemas"]["OrderReference"];
            };
            /**
             * @description Why the fee was waived.
             * @enum {string}
             */
            reason?: "connection_broken" | "death" | "equipment_failure" | "payment_failure" | "sales_staff_error" | "stop_not_served" | "strike" | "technical_failure" | "ticket_not_used" | "inability_to_travel" | "disruption" | "medical_condition" | "delay_compensation" | "other";
            /** @description Of the order that it happened to. */
            reference: components["schemas"]["OrderReference"];
            /** @description The staff member who did it. Null for the customer, a payment provider or the server. */
            staff: components["schemas"]["StaffMember"] | null;
            ticket_ids?: string[];
        };
        Passenger: {
            /** @description With all but its ends masked; empty without a document, or when it was erased. */
            document_number: string;
            document_type: components["schemas"]["DocumentType"] | null;
            /** @description Name; empty when it was erased. */
            name: string;
            type: components["schemas"]["PassengerType"];
        };
        Passengers: {
            passengers: {
                document_number: string;
                document_type: components["schemas"]["DocumentType"] | null;
                /** @description Empty when erased. */
                name: string;
                ticket_id: string;
            }[];
        };
        /** @enum {string} */
        PassengerType: "adult" | "child" | "student" | "disabled";
        PasswordChange: {
            /** @description The present one. */
            old_password: string;
            /** @description At least 8 characters. */
            password: string;
        };
        PasswordReset: {
            /** @description and the code from the email. */
            code?: string;
            /** @description At least 8 characters. */
            password: string;
            /** @description Without a token: what the asking device was given, */
            receipt?: string;
            /** @description The part of the email's link after `#`. */
            token?: string;
        };
        Payment: {
            /** @description On its way back to the buyer. */
            due_back: components["schemas"]["Money"];
            method: components["schemas"]["PaymentMethod"];
            /** @description What it pays for. Of a payment that came late and got the same seats again: the new order. */
            order_id: string;
            /** Format: date-time */
            payable_until: string | null;
            payment_id: string;
            /**
             * @description `returned`: the money came too late and goes back. `ended`: nothing was paid.
             * @enum {string}
             */
            status: "open" | "paid" | "returned" | "ended";
            total: components["schemas"]["Money"];
            /** @description How to pay it; only in the answer that opens it. */
            way: {
                /** @enum {string} */
                kind: "page" | "qr";
                /** @description The QR code as a picture. */
                svg: string | null;
                /** @description The page's address, or what the QR code says. */
                text: string;
            } | null;
        };
        /**
         * @description `sandbox` moves no money; `counter` is for staff.
         * @enum {string}
         */
        PaymentMethod: "sandbox" | "alipay" | "wechat_pay" | "stripe" | "counter" | "balance";
        Payout: {
            method: components["schemas"]["PaymentMethod"];
            order_id: string;
            payout_id: string;
            /** @description By the provider's last answer: it may have the refund, it has it, or it has none that it could still pay. Null for cash. */
            provider_state: ("unknown" | "under_way" | "refused") | null;
            /** Format: date-time */
            since: string;
            total: components["schemas"]["Money"];
            /** @description Why it has not been paid out. */
            trouble: {
                /** Format: date-time */
                next_try_at: string;
                /** @description By the provider, where it said something. */
                said: string;
                /** Format: date-time */
                since: string;
                tries: number;
            } | null;
        };
        Payouts: {
            next_cursor: string | null;
            next_reversals_cursor: string | null;
            payouts: components["schemas"]["Payout"][];
            /** @description Latest change first. */
            reversals: components["schemas"]["Reversal"][];
        };
        Permission: {
            /** @description The `operationId`. */
            name: string;
            /** @description It also works when granted within a part, as the agency permissions do. */
            scoped?: boolean;
            text_en: string;
            text_zh: string;
        };
        Permissions: {
            /** @description `permissions` without those that need the whole operator and are held only within a part. */
            effective?: string[];
            grants: components["schemas"]["HeldGrant"][];
            /** @description Operations, by their `operationId`. */
            permissions: string[];
        };
        PersonalData: {
            account: {
                /** Format: date-time */
                created_at: string;
                email: string;
                phone: string | null;
                username: string;
            };
            /** @description False: there are more than 10,000; `GET /api/v1/orders` has the others. */
            all_orders: boolean;
            /** @description Oldest first. */
            invoices: string[];
            /** @description Newest first. */
            orders: components["schemas"]["Order"][];
            travellers: {
                document_number: string;
                /** @description Null without a document. */
                document_type: components["schemas"]["DocumentType"] | null;
                name: string;
                type: components["schemas"]["PassengerType"];
            }[];
            watch_jobs: components["schemas"]["WatchJob"][];
        };
        Phone: {
            /** @description E.164. */
            phone: string | null;
        };
        PlaceClass: {
            /** @description What the API calls the class. */
            class: string;
            /** @description Name in Chinese. */
            name: string;
            /** @description Name in English. */
            name_en: string;
        };
        /** @description A station, or all stations of a city. */
        PlaceMatch: {
            /** @description What to send as `from` or `to` for this place: a station's code, or else the name. */
            code: string;
            /** @enum {string} */
            kind: "station" | "city";
            name: string;
            name_en: string;
        };
        /** @description One step in the calculation of a price. */
        PriceStep: {
            /** @description The price after this step. */
            amount: number;
            /** @enum {string} */
            base?: "public" | "executed";
            from_area?: string | null;
            /** @description The kind of service that the row is for. */
            kind?: string | null;
            km_from?: number;
            km_to?: number;
            minimum?: number;
            minor_per_1000_km?: number;
            multipliers?: {
                group: string;
                name: string | null;
                permille: number;
            }[];
            percent?: number;
            rounding_step?: number;
            /** @enum {string} */
            step: "fare" | "area" | "band" | "rate" | "public_multipliers" | "multipliers" | "floor" | "cap" | "passenger_area" | "passenger_rule" | "discount";
            to_area?: string | null;
        };
        PriceTest: {
            /** @description Null for `in-force`. */
            draft: components["schemas"]["PriceTestResult"] | null;
            in_force: components["schemas"]["PriceTestResult"];
            /** @description The version in force. */
            version: number;
        };
        PriceTestResult: {
            currency: string;
            /** @description The decimals of the amounts, which are in minor units. */
            exponent: number;
            /** @description Why there is no ticket: `unknown_service`, `not_served`, `no_class` or `no_fare`. */
            refusal: string | null;
            ticket: {
                adult_price: number;
                assumed: boolean;
                /**
                 * Format: date-time
                 * @description Of the refund or change.
                 */
                at: string;
                change: {
                    fee?: number;
                    /** @description Of the new ticket. */
                    price?: number;
                    /** @description An error code. */
                    refusal: string | null;
                    /** @description Negative if money is returned. */
                    to_pay?: number;
                };
                /** Format: date-time */
                departs_at: string;
                distance_m: number | null;
                /** @description What this passenger pays. */
                price: number;
                public_price: number;
                refund: {
                    fee?: number;
                    /** @description An error code. */
                    refusal: string | null;
                    returned?: number;
                };
                rule_set: {
                    id: number;
                    name: string;
                };
                /** @description Whether the service runs on that day. */
                runs: boolean;
                steps: components["schemas"]["PriceStep"][];
            } | null;
        };
        /** @description RFC 9457 problem details. */
        Problem: {
            /**
             * @description Stable code to program against.
             * @enum {string}
             */
            code: "malformed_json" | "invalid_field" | "missing_idempotency_key" | "invalid_idempotency_key" | "idempotency_key_reused" | "unsupported_media_type" | "body_too_large" | "headers_too_large" | "bad_framing" | "request_timeout" | "method_not_allowed" | "not_found" | "unauthenticated" | "wrong_credentials" | "username_taken" | "unknown_account" | "weak_password" | "too_many_attempts" | "rate_limited" | "challenge_required" | "challenge_failed" | "automated_request" | "waiting_room" | "admission_invalid" | "unknown_sale" | "not_allowed" | "own_order" | "second_factor_required" | "code_invalid" | "session_reused" | "unknown_session" | "unknown_sign_in" | "email_not_verified" | "identity_provider_failed" | "unknown_role" | "unknown_client" | "journeys_ahead" | "unknown_station" | "ambiguous_station" | "unknown_departure" | "unknown_class" | "unknown_seat" | "not_served" | "past_date" | "departed" | "departure_cancelled" | "not_on_sale" | "not_on_sale_yet" | "no_fare" | "sold_out" | "seat_taken" | "seats_available" | "waitlist_closed" | "too_many_wishes" | "duplicate_wish" | "too_many_waiting" | "wish_not_met" | "not_admitted" | "overlapping_legs" | "too_many_passengers" | "duplicate_passenger" | "unpaid_order_exists" | "too_many_orders" | "too_many_cancellations" | "ticket_exists" | "journey_conflict" | "child_alone" | "age_does_not_fit" | "student_trips_used_up" | "unknown_order" | "unknown_ticket" | "hold_expired" | "not_payable" | "not_cancellable" | "already_cancelled" | "unknown_formation" | "same_formation" | "not_refundable" | "already_refunded" | "not_changeable" | "already_changed" | "change_too_late" | "destination_change_too_late" | "station_change_not_allowed" | "too_many_lap_children" | "change_pending" | "quote_outdated" | "quote_expired" | "quote_invalid" | "unsupported_payment_method" | "unknown_payment" | "payment_pending" | "payment_mismatch" | "notice_invalid" | "payment_provider_failed" | "insufficient_balance" | "unknown_payout" | "ticket_invalid" | "already_checked_in" | "other_departure" | "conflicting_headers" | "check_in_closed" | "watched_station_unknown" | "watched_trains_removed" | "unknown_job" | "job_running" | "unknown_message" | "address_not_allowed" | "overloaded" | "stopping" | "storage_full" | "too_many_streams" | "internal" | "unknown_version" | "catalog_invalid" | "version_damaged" | "import_unsafe" | "departure_exists" | "unknown_draft" | "unknown_entity" | "precondition_required" | "precondition_failed" | "entity_in_use" | "draft_conflict" | "draft_locked" | "draft_empty" | "draft_too_large" | "too_many_drafts" | "feed_unusable" | "catalog_conflict" | "catalog_outdated" | "sales_closed" | "account_disabled" | "own_account" | "last_administrator" | "more_privileged_account" | "account_has_role" | "setup_link_invalid" | "setup_complete" | "unknown_shift" | "shift_already_open" | "shift_closed" | "cash_not_up_to_date" | "not_counter_order" | "unknown_note" | "too_many_notes" | "no_valid_tickets" | "no_email_address" | "email_not_configured" | "too_many_resends" | "report_range_invalid" | "report_not_ready" | "unknown_report_schedule" | "too_many_report_schedules" | "report_schedule_stopped" | "report_mail_unavailable" | "member_has_funds" | "member_has_tasks" | "account_not_managed" | "task_ended" | "task_not_retryable" | "task_outcome_unknown" | "terminal_has_tasks" | "invalid_top_up_amount" | "too_many_top_ups" | "no_leader" | "outcome_unknown" | "not_leader" | "catching_up" | "node_unfit" | "guest_checkout_off" | "account_required" | "guest_link_invalid" | "guest_link_expired" | "document_required" | "unknown_promo_code" | "promo_code_not_valid_now" | "promo_code_used_up" | "promo_code_already_used" | "promo_code_not_applicable" | "promo_code_below_minimum" | "promo_code_needs_account" | "promo_code_exists" | "too_many_promo_codes" | "storage_failed" | "limit_reached" | "branch_funds_short" | "credit_needs_operator" | "pnr_not_yours" | "refund_under_way" | "refund_outcome_unknown" | "shift_required" | "fare_in_review" | "deduction_too_large" | "connection_broken" | "return_before_outward" | "too_many_changes" | "ambiguous_reference" | "checkout_token_required";
            /** @description With `draft_conflict`. */
            conflicts?: components["schemas"]["DraftEntityName"][];
            /** @description Text for people, in English. */
            detail: string;
            /** @description The same in Chinese. */
            detail_zh: string;
            entity?: components["schemas"]["DraftEntityName"];
            /** @description The offending input, e.g. passengers[1].name. */
            field?: string;
            impact?: components["schemas"]["CatalogImpact"];
            /** @description With `catalog_invalid`. */
            problems?: components["schemas"]["CatalogProblem"][];
            /** @description With `payment_provider_failed`: `provider_unavailable`, `provider_refused`, `amount_too_small` or `amount_too_large`. Only the first is worth a retry. With `feed_unusable`: the importer's code. */
            reason?: string;
            /** @description With `feed_unusable`: what to do. */
            remedy?: string;
            remedy_zh?: string;
            /** @description Of an import, or a draft with a feed. */
            risks?: components["schemas"]["ImportRisk"][];
            /** @description HTTP status. */
            status: number;
            /** @description With `unknown_station` and `ambiguous_station` from a journey search or a new watch job: what may have been meant, the likeliest first. */
            suggestions?: components["schemas"]["PlaceMatch"][];
            /** @description Short text. */
            title: string;
            /** @description URI reference of the kind of problem. */
            type: string;
            /** @description With `entity_in_use`: the first 100 of `users_total`. */
            users?: components["schemas"]["DraftEntityName"][];
            users_total?: number;
        };
        PromoCode: {
            amount_off?: components["schemas"]["Money"];
            code: string;
            /** Format: date-time */
            created_at: string;
            /**
             * Format: date
             * @description No train of the order is boarded before this date.
             */
            first_travel_date?: string;
            /**
             * Format: date
             * @description No train of the order is boarded after this date.
             */
            last_travel_date?: string;
            /** @description By all buyers together. */
            max_uses?: number;
            /** @description With this limit, guests cannot use the code. */
            max_uses_per_account?: number;
            minimum_total?: components["schemas"]["Money"];
            /** @description Either this or `amount_off`. */
            percent_off?: number;
            /** @enum {string} */
            status: "active" | "scheduled" | "used_up" | "expired" | "disabled";
            /** @description Those of `uses` that come back if their orders are not paid. */
            unpaid_uses: number;
            /** @description By paid orders, and by those that await payment. */
            uses: number;
            /**
             * Format: date-time
             * @description Orders may use it from then on.
             */
            valid_from?: string;
            /**
             * Format: date-time
             * @description Orders may use it before then.
             */
            valid_until?: string;
        };
        PromoCodePage: {
            promo_codes: components["schemas"]["PromoCode"][];
            /** @description How many codes match. */
            total: number;
        };
        /** @description A term that is left out does not restrict the code. */
        PromoTerms: {
            /**
             * Format: int64
             * @description Off the whole order, in minor units of the operator's currency.
             */
            amount_off?: number;
            /**
             * Format: date
             * @description No train of the order is boarded before this date.
             */
            first_travel_date?: string;
            /**
             * Format: date
             * @description No train of the order is boarded after this date.
             */
            last_travel_date?: string;
            /** @description By all buyers together. */
            max_uses?: number;
            /** @description With this limit, guests cannot use the code. */
            max_uses_per_account?: number;
            /**
             * Format: int64
             * @description Of the order before the discount, in minor units.
             */
            minimum_total?: number;
            /** @description Either this or `amount_off`. */
            percent_off?: number;
            /**
             * Format: date-time
             * @description Orders may use it from then on.
             */
            valid_from?: string;
            /**
             * Format: date-time
             * @description Orders may use it before then.
             */
            valid_until?: string;
        };
        ProviderReturn: {
            /** @description From the address. */
            code?: string;
            /** @description From the address, instead of `code`, if the provider refused. */
            error?: string;
            secret: string;
            /** @description From the address. */
            state: string;
        };
        ProviderSession: {
            /** Format: date-time */
            expires_at: string;
            /** @description Of a renewable session: for `POST /api/v1/sessions/refresh` when the token has expired. Keep it where only you read it. */
            refresh_token?: string;
            token: string;
            /** @description Of the account here. */
            username: string;
        };
        ProviderSignIn: {
            /** @description Store it in the browser; it ties the callback to the browser that started the sign-in. */
            secret: string;
            /**
             * Format: uri
             * @description Of the provider.
             */
            url: string;
        };
        QueryAvRequest: {
            /** @description A two-character airline code. It may be left out when `flight` starts with it. */
            airline?: string;
            api_key?: string;
            /** @description The operation's parameters as a JSON object in a string, instead of at the top level. */
            biz_content?: string;
            /** @description A booking class such as Y. */
            cabin?: string;
            /** @description An http or https URL on a port and address that the operator allows. */
            callbackUrl?: string;
            /** @description A class letter (docs/agencies/host-commands.md). */
            class?: string;
            /** Format: date */
            date?: string;
            /** @description Flights only: any JSON object of up to 5 levels and 32 KiB, which the terminal gets unchanged. */
            extra?: {
                [key: string]: unknown;
            } | string;
            /** @description CA1501, or 1501 with `airline`. */
            flight?: string | number;
            /** @description true: every chosen terminal does it, as a task of its own. */
            for_each?: boolean | string | number;
            /** @description A station code in capitals, or an IATA airport or city code. */
            from?: string;
            /** @description Only terminals of this group. */
            group?: string;
            /**
             * @description The kind of office that does the task. Needed only if you have both kinds and nothing else decides.
             * @enum {string}
             */
            kind?: "rail" | "air";
            /** @description The office that does the work. */
            office?: string;
            /** @description From 1 (most urgent) to 5. */
            priority?: number | string;
            requestId?: string;
            /** @description Flights, in place of from, to, date, airline, flight and cabin. */
            segments?: components["schemas"]["FlightSegment"][];
            sign?: string;
            /** @enum {string} */
            sign_type?: "MD5" | "HMAC-SHA256";
            /** @description The terminal that does the task. */
            terminal_id?: string | number;
            /** @description Terminal ids, as a list or with commas. One of them does the task. */
            terminal_ids?: (string | number)[] | string | number;
            /** @description Another name for `terminal_ids`. */
            terminals?: (string | number)[] | string | number;
            /** @description Seconds since 1970, or China Standard Time as 2026-11-21 00:00:00. */
            timestamp?: number | string;
            /** @description A station code in capitals, or an IATA airport or city code. */
            to?: string;
            train?: string;
            /** @description In any case. */
            username?: string;
        } | unknown | unknown | unknown;
        /** @description What a refund or a change would cost if it were done now. Nothing is held or promised but the cost. */
        Quote: {
            /** @description That discount. The new prices are after it. */
            discount?: components["schemas"]["Money"];
            fee: components["schemas"]["Money"];
            order_id: string;
            /** @description The promo code whose discount a change keeps. */
            promo_code?: string;
            /** @description To be sent with the same body to refunds or changes. */
            quote: string;
            tickets: components["schemas"]["QuoteLine"][];
            to_pay: components["schemas"]["Money"];
            to_return: components["schemas"]["Money"];
            /** Format: date-time */
            valid_until: string;
        };
        QuoteLine: {
            difference_fee: components["schemas"]["Money"];
            fee: components["schemas"]["Money"];
            /** @description Of the ticket instead; null for a refund. */
            new_price: components["schemas"]["Money"] | null;
            price: components["schemas"]["Money"];
            /** @description Empty if the passenger only rebooks tickets that a disruption refunded. */
            ticket_ids: string[];
        };
        Receipt: {
            /**
             * Format: date-time
             * @description When the link and code expire.
             */
            expires_at: string;
            /** @description Send it together with the code from the email; the email's link does not need it. */
            receipt: string;
        };
        Recovery: {
            /** @description Username or email address. */
            account: string;
        };
        RecoveryCodes: {
            /** @description Each is good for one sign-in. */
            recovery_codes: string[];
        };
        Refresh: {
            refresh_token: string;
        };
        /** @description A refund without a fee, if exactly these tickets are refunded together. */
        RefundOffer: {
            amount: components["schemas"]["Money"];
            ticket_ids: string[];
            /**
             * Format: date-time
             * @description By the times that are expected now.
             */
            until: string;
        };
        RefundPeriod: {
            /**
             * Format: date-time
             * @description The end of the period, in the boarding station's offset.
             */
            before: string;
            /** @description The exact fee for all tickets in `prices`, with rounding and the minimum. Absent without `prices`. */
            fee?: components["schemas"]["Money"];
            /** @description The fee as a percentage of the price. */
            percent: number;
        };
        Report: {
            /** @enum {string} */
            by: "period" | "channel" | "method" | "class" | "cause" | "train" | "pair" | "departure";
            /** @description The fields of each row, in the order of the exported file. */
            columns: string[];
            /** @description The currencies that were sold or refunded in the range. */
            currencies: string[];
            currency: string;
            /** Format: date */
            from: string;
            next_cursor: string | null;
            /** @enum {string} */
            period: "day" | "week" | "month";
            report: components["schemas"]["ReportName"];
            rows: components["schemas"]["ReportFigures"][];
            /** @description The totals of each period, with its `from` and `until`. */
            series: components["schemas"]["ReportFigures"][];
            /** @description With `departure`: its train number and date. */
            subject?: string;
            totals: components["schemas"]["ReportFigures"];
            /** Format: date */
            until: string;
            /** @description False while the sums are catching up with the journal: recent sales may be missing. */
            up_to_date: boolean;
        };
        ReportDays: {
            /** Format: date */
            from: string;
            /** Format: date */
            until: string;
        };
        /** @description Each report has some of these fields. A refund or change counts on the day on which it was made. */
        ReportFigures: {
            cause?: components["schemas"]["ReportLabel"];
            /** @description The prices of new tickets in changes, less those of the old ones. */
            change_difference?: components["schemas"]["Money"];
            /** @description What changes kept. */
            change_fees?: components["schemas"]["Money"];
            /** @description Tickets given back in changes, also when the operator moved them. */
            changed_tickets?: number;
            channel?: components["schemas"]["ReportLabel"];
            class?: components["schemas"]["ReportLabel"];
            /** Format: date */
            date?: string;
            departure_id?: string;
            /** @description Departures that run and have had a booking or an operation. */
            departures?: number;
            destination?: components["schemas"]["ReportLabel"] | null;
            /** @description Those whose request ended without seats. */
            expired?: number;
            /** @description refund_fees + change_fees: the movement of the ledger account `fees`. */
            fees?: components["schemas"]["Money"];
            /** Format: date */
            from?: string;
            /** @description The prices of sold_tickets. */
            gross?: components["schemas"]["Money"];
            /** @description revenue + fees. */
            income?: components["schemas"]["Money"];
            /** @description Payments that arrived after their order had ended, and go back in full. Never revenue. */
            late_payments?: components["schemas"]["Money"];
            /** @description Passenger segments, of seat segments. In thousandths; null without seats. */
            load_permille?: number | null;
            method?: components["schemas"]["ReportLabel"];
            /** @description Income without tax. */
            net?: components["schemas"]["Money"];
            /** @description Tickets issued in changes, less changed_tickets. A change adds tickets if it has more legs than it replaces, or rebooks a leg that was cancelled and refunded. */
            net_change_tickets?: number;
            /** @description Orders that were ticketed, without those of changes. */
            orders?: number;
            origin?: components["schemas"]["ReportLabel"] | null;
            /** @description Seated and standing passengers on the segment. */
            passengers?: number;
            /** @description Passengers on the busiest segment, of seats. In thousandths; null without seats. */
            peak_permille?: number | null;
            /** @description What refunds kept. */
            refund_fees?: components["schemas"]["Money"];
            /** @description What refunds gave back to buyers. */
            refunded?: components["schemas"]["Money"];
            /** @description Tickets refunded. */
            refunded_tickets?: number;
            /** @description Passengers who joined the waitlist. */
            requested?: number;
            /** @description gross + change_difference - refunded - refund_fees: the movement of the ledger account `revenue`. */
            revenue?: components["schemas"]["Money"];
            /** @description Lost to disputes and to refunds made at the provider: the movement of the ledger account `reversals`, negated. Not taken off revenue. */
            reversals?: components["schemas"]["Money"];
            /** @description Seats and berths. */
            seats?: number;
            /** @description Those who got seats. */
            served?: number;
            /** @description Those with at least as many passengers as seats on some segment. */
            sold_out?: number;
            /** @description Their tickets. */
            sold_tickets?: number;
            /** @description The tax that income contains. */
            tax?: components["schemas"]["Money"];
            /** @description The tax rate in thousandths. */
            tax_permille?: number;
            /** @description sold_tickets - refunded_tickets + net_change_tickets. For load: the valid tickets of the departures. */
            tickets?: number;
            train?: string;
            /** @description requested - served. */
            unmet?: number;
            /** Format: date */
            until?: string;
            /** @description Those who still wait. */
            waiting?: number;
            /** @description Those who cancelled. */
            withdrawn?: number;
        };
        ReportLabel: {
            /** @description Empty if the value is unknown or does not apply. */
            code: string;
            name: string;
            name_en: string;
        };
        /** @enum {string} */
        ReportName: "sales" | "revenue" | "refunds" | "segment-load" | "origin-destination" | "channels" | "unmet-demand" | "tax";
        ReportResultRequest: {
            error_message?: string | null;
            /** @description A decimal amount in CNY. */
            fare?: string | null;
            /** @description Without it the report is late, unless the terminal is simple. */
            leaseId?: string | null;
            /** @description The commands and screens of this attempt, or one transcript. It is cut to 4 KiB a command, 8 KiB a screen and about 64 KiB in all. */
            log?: ({
                /** Format: date-time */
                at?: string | null;
                command?: string | null;
                screen?: string | null;
            } | string)[] | string | null;
            pnr?: string | null;
            /** @description Any JSON up to 256 KiB. The server reads its code, pnr, fare and refund. */
            result?: unknown;
            screen?: {
                /** @description Text or SVG up to 16 KiB, or the base64 of a picture up to 6 MiB. */
                body: string;
                /** @enum {string} */
                kind: "text" | "svg" | "png" | "jpeg";
            } | null;
            /**
             * @description Letter case is ignored.
             * @enum {string}
             */
            status: "DONE" | "已完成" | "FAILED" | "失败" | "TRY_LATER" | "NOT_DONE" | "UNKNOWN" | "SUCCESS" | "SUCCEEDED" | "OK" | "COMPLETED" | "完成" | "成功" | "FAIL" | "FAILURE" | "ERROR";
            task_id: string;
            /** @description Must match X-CP-Key. */
            terminal_id?: string | number | null;
            tickets?: number | null;
            upload?: {
                bytes: number;
                sha256: string;
            } | null;
        };
        ReportSchedule: {
            /** @enum {string} */
            format: "csv" | "xlsx" | "pdf";
            /** @enum {string} */
            frequency: "daily" | "weekly" | "monthly";
            /** @enum {string} */
            lang: "zh" | "en";
            /** Format: date-time */
            last_sent_at: string | null;
            name: string;
            /** @description What it mails next, on the morning after `until`. */
            next_period: components["schemas"]["ReportDays"];
            /** @description The username of who saved it last. */
            owner: string | null;
            recipients: string[];
            report: components["schemas"]["ReportName"];
            schedule_id: string;
            /**
             * @description `stopped` while its owner may not read the report or keep schedules.
             * @enum {string}
             */
            status: "active" | "stopped";
        };
        ReportSchedules: {
            /** @description False if no mail server is set up. */
            can_send: boolean;
            schedules: components["schemas"]["ReportSchedule"][];
        };
        RestockRun: {
            /** @description The name of other coaches, one of `formations`. */
            formation: string;
            /** @description Departures to move passengers to, in order of preference. Anyone left without a seat is refunded in full. */
            move_to?: string[];
        };
        /** @description A failed refund, a refund made in the provider's dashboard, or a dispute. */
        Reversal: {
            /** @enum {string} */
            kind: "failed_refund" | "external_refund" | "dispute";
            method: components["schemas"]["PaymentMethod"];
            order_id: string;
            payment_id: string;
            /** @description The provider's code; may be empty. */
            reason: string;
            /** @description The provider's id of the refund or dispute. */
            reference: string;
            /**
             * @description `inquiry`: no money has moved. `open`: the provider holds it. `completed`: the buyer has it. `cancelled`: the merchant has it.
             * @enum {string}
             */
            status: "inquiry" | "open" | "completed" | "cancelled";
            total: components["schemas"]["Money"];
            /** Format: date-time */
            updated_at: string;
        };
        Role: {
            name: string;
            /** @description Operations, by their `operationId`. */
            permissions: string[];
            /** @description There from the start. */
            standard: boolean;
            title_en: string;
            title_zh: string;
        };
        Roles: {
            permissions: components["schemas"]["Permission"][];
            roles: components["schemas"]["Role"][];
        };
        Rounding: {
            /** @enum {string} */
            mode?: "half_up" | "down" | "up";
            /** @description In minor units. */
            step: number;
        };
        Sale: {
            account_age_hours: number;
            admission_seconds: number;
            at_once: number;
            /** @description SHA-256 of the draw's seed */
            commitment: string;
            /** Format: date-time */
            doors_at: string;
            /** Format: date-time */
            ends_at: string;
            entered: number;
            /**
             * Format: date
             * @description service days of its departures
             */
            first_date: string;
            /** Format: date */
            last_date: string;
            let_in: number;
            name: string;
            /** Format: date-time */
            opens_at: string;
            per_minute: number;
            /**
             * @description gathering: the waiting room is open, and places are drawn at `opens_at`
             * @enum {string}
             */
            phase: "announced" | "gathering" | "open" | "over";
            sale_id: string;
            /** @description the first twenty */
            services: string[];
            /** @description null: all services */
            services_total: number | null;
        };
        SalePace: {
            per_minute: number;
        };
        Sales: {
            sales: components["schemas"]["Sale"][];
        };
        /** @description One train from one station to another, with its scheduled times. */
        ScheduledLeg: {
            /**
             * Format: date-time
             * @description Scheduled arrival.
             */
            arrives_at: string;
            /**
             * Format: date-time
             * @description Scheduled departure.
             */
            departs_at: string;
            /** @description The departure. */
            departure_id: string;
            from: components["schemas"]["StationRef"];
            /** @description Train number as shown. */
            service: string;
            to: components["schemas"]["StationRef"];
        };
        Seat: {
            /** @description Across the coach from 0, aisles not counted. */
            column: number;
            /** @description As printed. */
            label: string;
            position: components["schemas"]["SeatPosition"];
            /** @description Row, or compartment for berths; from 1. */
            row: number;
            status: components["schemas"]["SeatStatus"];
        };
        SeatChoice: {
            /** @description Coach number as printed. */
            coach: string;
            /** @description Seat label as printed. */
            seat: string;
        };
        SeatMap: {
            /** @description As asked. */
            class: string;
            /** @description Only coaches that have seats of the class. */
            coaches: components["schemas"]["SeatMapCoach"][];
            /** @description As asked. */
            departure_id: string;
            /** @description Of them free on all of the way. */
            free: number;
            from: components["schemas"]["StationRef"];
            /** @description Seats of the class. */
            seats: number;
            to: components["schemas"]["StationRef"];
            /** @description Orders that wait for seats of the class on this departure. */
            waiting: number;
        };
        SeatMapCoach: {
            /** @description As printed. */
            number: string;
            seats: components["schemas"]["Seat"][];
            /** @description Coach type. */
            type: string;
        };
        /** @enum {string} */
        SeatPosition: "window" | "middle" | "aisle" | "lower_berth" | "middle_berth" | "upper_berth" | "other";
        /** @enum {string} */
        SeatStatus: "free" | "taken";
        ServiceFailure: {
            count: number;
            /** Format: date-time */
            first_at: string;
            /** Format: date-time */
            last_at: string;
            /** @description Of the latest failure. */
            message: string;
            /** @description The kind of call, such as `payment`, `refund` or `token`. */
            operation: string;
            /** @enum {string} */
            reason: "unavailable" | "credentials" | "not_permitted" | "configuration" | "untrusted_response" | "invalid_notice" | "amount_too_small" | "amount_too_large" | "insufficient_funds" | "refused";
            /** @enum {string} */
            service: "alipay" | "wechat_pay" | "stripe" | "sign_on" | "gtfs_realtime" | "mail" | "timetable_feed";
        };
        Session: {
            /**
             * Format: date-time
             * @description When the token stops working.
             */
            expires_at: string;
            /** @description Of a renewable session: for `POST /api/v1/sessions/refresh` when the token has expired. Keep it where only you read it. */
            refresh_token?: string;
            /** @description Send as `Authorization: Bearer <token>`. */
            token: string;
        };
        Sessions: {
            sessions: components["schemas"]["OpenSession"][];
        };
        SetPlatform: {
            /** @description At most 32 bytes; null or empty clears it. */
            platform: string | null;
            /** @description By code or name. */
            station: string;
        };
        Settings: {
            /** @description The server runs with --agency-only: it dispatches agencies' tasks and needs no timetable. */
            agency_only: boolean;
            /** @description After cancelling so many unpaid orders, an account cannot buy until the next day. 0: no limit. */
            cancellations_per_day: number;
            /** @description Child tickets are for those under this age, on the day of the last leg. */
            child_age_limit: number;
            /** @description Children cannot travel alone. */
            children_need_adult: boolean;
            /** @description ISO 4217 code of all prices. */
            currency: string;
            /** @description The currency's number of decimals in ISO 4217: an amount is in units of 10 to the power of minus this. */
            currency_exponent: number;
            /** @description Started with --demo. */
            demo: boolean;
            /** @description Empty unless `demo`. */
            demo_accounts: components["schemas"]["DemoAccount"][];
            /** @description False: adults and children need only a name. */
            documents_required: boolean;
            /** @description See Journey. */
            fares_assumed: boolean;
            /**
             * Format: date
             * @description First date that a search accepts: today, or yesterday while that is still the date at some station.
             */
            first_date: string;
            /** @description People can buy without an account. */
            guest_checkout: boolean;
            /** @description False while the timetable has no trains, so nothing is on sale. */
            has_trains: boolean;
            /** @description Time to pay. */
            hold_seconds: number;
            /** @description Children under this age may travel free on a lap, one for each adult. */
            lap_age_limit: number;
            /**
             * Format: date
             * @description Last day on sale.
             */
            last_date: string;
            /** @description Legs in one order. */
            legs_max: number;
            /** @description Whose tickets these are. */
            operator_name: string;
            /** @description Passengers in one order. */
            passengers_max: number;
            /** @description How buyers can pay, the first one first. */
            payment_methods: components["schemas"]["PaymentMethod"][];
            place_classes: components["schemas"]["PlaceClass"][];
            /** @description Days on sale, today included. */
            presale_days: number;
            /** @description The timetable is sample data, not an operator's. */
            sample_data: boolean;
            /** @description The single sign-on provider; null if there is none. */
            sign_in_provider: {
                title_en: string;
                title_zh: string;
            } | null;
            /** @description Name of the timetable in use. */
            timetable_name: string;
            /**
             * Format: date
             * @description Today in that zone.
             */
            today: string;
            /** @description Version of the program. */
            version: string;
            waitlist: {
                /** @description How long before getting on a request may end. */
                cut_off_minutes: number[];
                dates_max: number;
                passengers_max: number;
                pay_seconds: number;
                requests_max: number;
                services_max: number;
                wishes_max: number;
            };
            /** @description The operator's time zone. */
            zone: string;
        };
        SettingsHistoryEntry: {
            /** Format: date-time */
            at: string;
            author: string | null;
            changes: {
                after: components["schemas"]["SettingValue"];
                before: components["schemas"]["SettingValue"];
                name: string;
            }[];
            comment: string;
            /** @description As in `CatalogVersion`. Null if an earlier version, which is no longer kept, may have made the changes. */
            source: string | null;
            version: number;
        };
        SettingValue: string | number | {
            /** Format: date */
            from: string;
            permille: number;
        }[] | null;
        Shift: {
            /** @description The server opened it for cash taken outside a shift. Nothing is paid out of it. Opening a shift takes it over. */
            automatic: boolean;
            clerk: components["schemas"]["CashHandler"];
            /** Format: date-time */
            closed_at: string | null;
            closed_by: components["schemas"]["CashHandler"] | null;
            counted: components["schemas"]["Money"] | null;
            /** @description `counted` less `expected`: negative if cash is missing. */
            difference: components["schemas"]["Money"] | null;
            /** @description The float, plus `taken`, less `paid_out`. Null while the shift is open, unless the caller has `listShifts`. */
            expected: components["schemas"]["Money"] | null;
            movements: number;
            note: string;
            /** Format: date-time */
            opened_at: string;
            opening_float: components["schemas"]["Money"];
            /** @description Null while the shift is open, unless the caller has `listShifts`. */
            paid_out: components["schemas"]["Money"] | null;
            shift_id: string;
            /** @enum {string} */
            status: "open" | "closed";
            /** @description Null while the shift is open, unless the caller has `listShifts`. */
            taken: components["schemas"]["Money"] | null;
            /** @description False while the reporting store is behind the journal: the latest movements may be missing. */
            up_to_date: boolean;
        };
        ShiftClosing: {
            /**
             * Format: int64
             * @description The cash in the drawer, float included, in minor units.
             */
            counted: number;
            note?: string;
        };
        Shifts: {
            next_cursor: string | null;
            shifts: components["schemas"]["Shift"][];
        };
        Shop: {
            appearance: components["schemas"]["ShopAppearance"];
            /** @description The operator's name, which is a setting. */
            name: string;
            pages: components["schemas"]["ShopPageSummary"][];
        };
        ShopAppearance: {
            /** @description `#rrggbb`, or null for the default. */
            color: string | null;
            /** @description For If-Match. */
            etag: string;
            /** @description Those that are set. */
            images: {
                icon_192?: components["schemas"]["ShopImage"];
                icon_512?: components["schemas"]["ShopImage"];
                icon_maskable?: components["schemas"]["ShopImage"];
                logo?: components["schemas"]["ShopImage"];
            };
        };
        ShopAppearanceChange: {
            /** @description A hex value. */
            color?: string | null;
            /** @description Files of at most 180,000 bytes each. */
            images?: {
                /** @description PNG or WebP, 192 pixels square. */
                icon_192?: string | null;
                /** @description PNG or WebP, 512 pixels square. */
                icon_512?: string | null;
                /** @description PNG or WebP, 512 pixels square and opaque. Phones crop its outer fifth. */
                icon_maskable?: string | null;
                /** @description PNG, JPEG or WebP, at most 2048 pixels wide and high. */
                logo?: string | null;
            } | null;
        };
        /** @description Colour tokens of the shop's style sheet. */
        ShopColorTokens: {
            header: string;
            "on-header": string;
            rail: string;
            "rail-deep": string;
            "rail-soft": string;
        };
        ShopImage: {
            height: number;
            url: string;
            width: number;
        };
        /** @description `text` is Markdown, in which HTML is plain text. */
        ShopPage: {
            /** @description For If-Match. */
            etag: string;
            /** @description Help pages are listed by this number, then by slug. */
            order: number;
            slug: string;
            text: components["schemas"]["ShopText"];
            title: components["schemas"]["ShopText"];
            /** Format: date-time */
            updated_at: string;
        };
        ShopPageSummary: {
            /** @description Help pages are listed by this number, then by slug. */
            order: number;
            slug: string;
            title: components["schemas"]["ShopText"];
            /** Format: date-time */
            updated_at: string;
        };
        ShopPalette: {
            color: string;
            dark: components["schemas"]["ShopColorTokens"];
            light: components["schemas"]["ShopColorTokens"];
        };
        /** @description A text in Chinese and English. One of them may be empty. */
        ShopText: {
            en: string;
            zh: string;
        };
        ShortenRun: {
            /** @description The first station it still calls at, by code or name. */
            from: string;
            /** @description Departures to move passengers to, in order of preference. Anyone left without a seat is refunded in full. */
            move_to?: string[];
            /** @description The last one. */
            to: string;
        };
        SignatureCheck: {
            /** @description The first byte where the given text is another one. */
            differs_at: number | null;
            fault: components["schemas"]["AgencySignatureFault"] | null;
            /** @description The fault at the time of the request's own timestamp. */
            fault_when_sent: components["schemas"]["AgencySignatureFault"] | null;
            likely: {
                name: string;
                text_en: string;
                text_zh: string;
            } | null;
            /** @description What we sign. */
            text: string;
        };
        SignedAnswer: {
            /** @description 0: it was done. */
            code: number;
            /** @description What was asked for, or null. */
            data: unknown;
            msg: string;
            nextPollMs?: number;
            /** @description The request came before. */
            replayed?: boolean;
            requestId: string;
            /** @description Seconds since 1970. */
            serverTime: number;
            signals?: {
                [key: string]: unknown;
            };
            taskId?: string;
        };
        SignedPassenger: {
            /**
             * Format: date
             * @description Flights only.
             */
            birthday?: string;
            /** @description Flights only. */
            gender?: string;
            /**
             * Format: date
             * @description Flights only.
             */
            idExpiry?: string;
            /** @description Required to book a train. Spaces, dashes, full-width forms and case do not matter. */
            idNo?: string;
            /** @description NI (the default), PP or ID. */
            idType?: string;
            name: string;
            /** @description Flights only. */
            nationality?: string;
            /** @description Flights only. */
            phone?: string;
            /** @description Flights only: 13 digits, such as 999-1234567890. */
            ticketNo?: string;
            /** @description Flights only: ADT (the default), CHD or INF. */
            type?: string;
        };
        SignedRequest: {
            body?: string;
            headers?: string[][];
            method: string;
            /** @description Path and query as they were sent. */
            target: string;
            /** @description What was signed, without the secret. */
            text?: string;
        };
        SingleDeparture: {
            /** @description Of the new or shifted departure. */
            departure_id: string;
            impact: components["schemas"]["CatalogImpact"];
            /** @description The catalog version that has it. */
            version: number;
        };
        StaffMember: {
            account_id: string;
            /** @description Empty if the account was erased. */
            username: string;
        };
        StaffOrdersPage: {
            next_cursor: string | null;
            orders: components["schemas"]["Order"][];
            /** @description False while the index is catching up, as after an upgrade: orders or recent changes may be missing. */
            up_to_date: boolean;
        };
        Statement: {
            /** @description false: there were more than 10,000 lines; the latest are left out */
            complete: boolean;
            lines: components["schemas"]["StatementLine"][];
            /** @description One of each currency. */
            totals: {
                fees: components["schemas"]["Money"];
                paid: components["schemas"]["Money"];
                returned: components["schemas"]["Money"];
            }[];
        };
        StatementLine: {
            /** Format: date-time */
            at: string;
            /** @description Of what was paid: sandbox, alipay, wechat_pay, stripe, counter, balance. */
            method: string | null;
            order_id: string;
            total: components["schemas"]["Money"];
            /** @enum {string} */
            what: "paid" | "returned" | "fee";
        };
        Station: {
            /** @description City; empty when unknown. */
            city: string;
            /** @description The city in English; empty when unknown. */
            city_en: string;
            /** @description Unique station code. */
            code: string;
            /** @description The feed named no code: this one was made by the importer. */
            code_assumed: boolean;
            /** @description Pinyin initials. */
            initials: string;
            /** @description Name as printed. */
            name: string;
            /** @description English name. Where the timetable has none, one derived from the pinyin, or else `name`. */
            name_en: string;
            /** @description Pinyin, or the lower-case name. */
            pinyin: string;
        };
        StationMatch: {
            /** @description As it was given. */
            name: string;
            /** @description Empty if the name is unknown; several if it is ambiguous. */
            stations: {
                city: string | null;
                code: string;
                name: string;
            }[];
        };
        StationRef: {
            /** @description Unique station code. */
            code: string;
            /** @description Name as printed. */
            name: string;
            /** @description English name. Where the timetable has none, one derived from the pinyin, or else `name`. */
            name_en: string;
        };
        Stations: {
            /** @description `q` is the whole name of several places, which `suggestions` lists. */
            ambiguous: boolean;
            /** @description What `q` means as the `from` or `to` of a search; null when it is unknown, incomplete or ambiguous. */
            match: components["schemas"]["PlaceMatch"] | null;
            /** @description More stations match than `limit`. */
            more: boolean;
            /** @description Best match first. */
            stations: components["schemas"]["Station"][];
            /** @description The places that an ambiguous `q` names, or near matches when nothing was found. Otherwise empty. */
            suggestions: components["schemas"]["PlaceMatch"][];
        };
        Stop: {
            /** @description Passengers may get off. */
            alights: boolean;
            /**
             * Format: date-time
             * @description Null at the first stop.
             */
            arrives_at: string | null;
            /** @description Passengers may get on. */
            boards: boolean;
            /** @description Station code. */
            code: string;
            /**
             * Format: date-time
             * @description Null at the last stop.
             */
            departs_at: string | null;
            /** @description From the first stop. */
            distance_km: number | null;
            /**
             * Format: date-time
             * @description With the announced delay; null at the first stop.
             */
            expected_arrives_at: string | null;
            /**
             * Format: date-time
             * @description With the announced delay; null at the last stop.
             */
            expected_departs_at: string | null;
            /** @description Station name. */
            name: string;
            /** @description English name. Where the timetable has none, one derived from the pinyin, or else `name`. */
            name_en: string;
            /** @description Only where it is known. */
            platform?: string;
            status: components["schemas"]["LegStatus"];
        };
        TaskStatusRequest: {
            api_key?: string;
            /** @description The operation's parameters as a JSON object in a string, instead of at the top level. */
            biz_content?: string;
            /** @description Returns this part of a long result instead. */
            offset?: number | string;
            requestId?: string;
            sign?: string;
            /** @enum {string} */
            sign_type?: "MD5" | "HMAC-SHA256";
            task_id?: string;
            /** @description Seconds since 1970, or China Standard Time as 2026-11-21 00:00:00. */
            timestamp?: number | string;
            /** @description In any case. */
            username?: string;
        } | unknown | unknown;
        /** @description docs/agencies/terminals.md */
        TerminalRequest: {
            [key: string]: unknown;
        };
        Ticket: {
            /**
             * Format: date-time
             * @description Likewise.
             */
            arrives_at: string | null;
            /**
             * @description Present if the ticket has been checked in; only when the order is read.
             * @constant
             */
            checked_in?: true;
            /** @description Class code. */
            class: string;
            /** @description Name in Chinese. */
            class_name: string;
            /** @description Name in English. */
            class_name_en: string;
            /** @description Coach number. */
            coach: string;
            /**
             * Format: date-time
             * @description As sold. Null only for a ticket of release 0.1.0 whose service had left the timetable before the upgrade.
             */
            departs_at: string | null;
            /** @description The departure's present id; of a ticket that is gone, its last. */
            departure_id: string;
            /**
             * Format: date-time
             * @description When it arrives, likewise.
             */
            expected_arrives_at: string | null;
            /**
             * Format: date-time
             * @description When the train leaves: the present schedule plus any delay. Null like `departs_at`.
             */
            expected_departs_at: string | null;
            from: components["schemas"]["StationRef"];
            /** @description Which leg of the order, from 1. */
            leg: number;
            passenger: components["schemas"]["Passenger"];
            /**
             * @description What it gives a right to. Coach and seat are empty unless it is a seat (or berth). `none`: other coaches are run, without a place for it; it is about to be moved or refunded.
             * @enum {string}
             */
            place: "seat" | "standing" | "lap" | "none";
            price: components["schemas"]["Money"];
            /** @description The train and scheduled times now. Present if they are not those that were sold. */
            schedule_change?: components["schemas"]["ScheduledLeg"];
            /** @description Seat label. */
            seat: string;
            /** @description Train number as sold. */
            service: string;
            status: components["schemas"]["TicketStatus"];
            /**
             * @description Present on a test ticket: one that was paid through the sandbox, or changed from such a ticket.
             * @constant
             */
            test?: true;
            /** @description `<order>-<n>`, n from 1. */
            ticket_id: string;
            to: components["schemas"]["StationRef"];
        };
        TicketKeys: {
            /** @description One or more. */
            keys: {
                /**
                 * @description RFC 8032; ECDSA with SHA-256 on P-256.
                 * @enum {string}
                 */
                algorithm: "Ed25519" | "ES256";
                /**
                 * @description What the barcodes are written in, see docs/reference/barcode-format.md.
                 * @enum {string}
                 */
                format: "CP1" | "U2";
                /** @description In base64url: the 32 bytes of Ed25519, SubjectPublicKeyInfo in DER of ES256. */
                public_key: string;
            }[];
        };
        /** @enum {string} */
        TicketStatus: "RESERVED" | "PAID" | "TICKETED" | "CANCELLED" | "EXPIRED" | "REFUNDED" | "CHANGED";
        TicketTerms: {
            /** @description Consecutive periods, the current one first. No change is possible after the last. */
            changes: components["schemas"]["ChangePeriod"][];
            /**
             * Format: date-time
             * @description The deadline for a change to another destination; null if that is not possible.
             */
            destination_changeable_before: string | null;
            /** @description After a change to a cheaper ticket, the refund fee is deducted from the difference. */
            fee_on_cheaper_fare: boolean;
            minimum_refund_fee: components["schemas"]["Money"];
            /** @description A changed ticket cannot be changed again. */
            one_change_only: boolean;
            /** @description A change may start at another station. */
            origin_changeable: boolean;
            /**
             * @description Whether a changed ticket can be refunded.
             * @enum {string}
             */
            refund_after_change: "allowed" | "fee_may_rise" | "refused";
            /** @description Consecutive periods, the current one first. No refund is possible after the last. */
            refunds: components["schemas"]["RefundPeriod"][];
        };
        TrainSearch: {
            q: string;
        };
        TrainSearchResult: {
            trains: {
                from: components["schemas"]["StationRef"];
                number: string;
                to: components["schemas"]["StationRef"];
            }[];
        };
        Translation: {
            /** @description BCP 47; empty when the feed names none. */
            language: string;
            /** @description Plain text. */
            text: string;
        };
        Travellers: {
            travellers: components["schemas"]["KnownTraveller"][];
        };
        /** @description The services on which some stops, or all, cannot be booked for lack of a fare. */
        Unsellable: {
            count: number;
            /** @description The first 1,000. */
            services: {
                key: string;
                /** @description It has no fare at all; then the two lists are empty. */
                no_fare: boolean;
                /** @description The stops from which no ride has a fare. */
                no_fare_from: string[];
                /** @description The stops to which none has. */
                no_fare_to: string[];
                /** @description Its train numbers. */
                service: string;
            }[];
        };
        /** @description What an order waits for, or waited for. */
        Waiting: {
            /** @description Also accept trains that are added to the timetable later; they rank after the listed choices. */
            added_trains: boolean;
            deposit: components["schemas"]["Money"];
            /**
             * Format: date-time
             * @description When all of the deposit goes back.
             */
            ends_at: string;
            /** @description How many travel together. */
            passengers: number;
            wishes: components["schemas"]["WaitingWish"][];
        };
        WaitingWish: {
            /** @description Orders that come first for this departure and class; null where it does not wait, or was not asked for. */
            ahead: number | null;
            /**
             * Format: date-time
             * @description Absent where `departs_at` is null.
             */
            arrives_at?: string;
            class: string;
            class_name: string;
            class_name_en: string;
            /** Format: date-time */
            departs_at: string | null;
            departure_id: string;
            /**
             * Format: date-time
             * @description No seat is given from then on.
             */
            ends_at: string;
            /** @description An estimate of the chances, by the formula in docs/guide/waitlist.md; null like `ahead`. */
            estimated_permille: number | null;
            from: components["schemas"]["StationRef"];
            price: components["schemas"]["Money"];
            service: string;
            standing: boolean;
            to: components["schemas"]["StationRef"];
        };
        Waiver: {
            /**
             * @description Kept with the refund.
             * @enum {string}
             */
            reason: "connection_broken" | "death" | "equipment_failure" | "payment_failure" | "sales_staff_error" | "stop_not_served" | "strike" | "technical_failure" | "ticket_not_used" | "inability_to_travel" | "disruption" | "medical_condition" | "delay_compensation" | "other";
            /** @description Tickets of this order; left out or empty: all that are left. */
            ticket_ids?: string[];
        };
        WatchedAccounts: {
            accounts: {
                account_id: string;
                /** @enum {string} */
                grade: "challenged" | "delayed" | "slow_lane" | "refused";
                points: number;
                /** @enum {string} */
                reason: "instant_order" | "hasty_order" | "even_pace" | "limit_reached" | "seats_returned" | "seats_gathered" | "challenge_failed" | "new_account";
                /** Format: date-time */
                until: string;
                username: string;
            }[];
            /** @description More than 100 accounts are flagged. */
            more?: boolean;
        };
        WatchJob: {
            /** Format: date-time */
            created_at: string;
            /** @description The latest, the newest last. */
            news: {
                /** Format: date-time */
                at: string;
                class: string;
                /** @description Of the train's first stop; empty where no train is meant. */
                date: string;
                service: string;
                /**
                 * @description superseded: another job of its group was first. joined: the waitlist; the deposit is to be paid. waited: that order ended without seats. left_waiting: stopped, but the deposit is paid, so that order stays. tried: could have ordered, and was only to try.
                 * @enum {string}
                 */
                what: "begun" | "refused" | "ordered" | "told" | "stopped" | "over" | "superseded" | "joined" | "waited" | "left_waiting" | "tried";
                /** @description Why an order was refused, or why the server stopped the job. */
                why: {
                    code: string;
                    en: string;
                    zh: string;
                } | null;
            }[];
            order_id: string | null;
            /** @description The present status of `order_id`. Only in the list of jobs. */
            order_status?: components["schemas"]["OrderStatus"];
            /**
             * @description ORDERED: once, and never again; to be paid like any order.
             * @enum {string}
             */
            status: "WATCHING" | "ORDERED" | "TOLD" | "STOPPED" | "OVER";
            /** @description The entries of `services` that matched no train when the job was created, and those of `not_services` that are no train numbers and matched none. */
            unmatched_services: string[];
            /** @description What it has on the waitlist: to be paid, or in the queue. */
            waitlist_order_id: string | null;
            /** @description The present status of `waitlist_order_id`. Only in the list of jobs. */
            waitlist_order_status?: components["schemas"]["OrderStatus"];
            watch_id: string;
            wish: {
                /** Format: date-time */
                begins_at: string | null;
                changes: boolean;
                /** @description Codes, in order of preference. */
                classes: string[];
                /** @description On which to get on; any of them. */
                dates: string[];
                dry: boolean;
                /** @description 0: any */
                duration_max_minutes: number;
                /** @description 0: only for all */
                fewest: number;
                /** @description Empty: of none. */
                group: string;
                /** @description In the local time of the boarding station. */
                leaves_from: string;
                leaves_until: string;
                longer: boolean;
                /** @description None of these train numbers. */
                not_services: string[];
                /** @description Notify when seats are available, but do not order. */
                only_tell: boolean;
                passengers: number;
                /** @description Of an adult's ticket, in the currency's minor unit; 0: any */
                price_max: number;
                relay: boolean;
                /** @description Empty: any. */
                seats: string;
                /** @description Only these train numbers, in order of preference; they rank before classes. Empty: any. */
                services: string[];
                /** @description Accept standing tickets for passengers without a seat. */
                standing: boolean;
                waitlist: boolean;
                /** @description Any of them. */
                ways: {
                    /** @description A station's code or name, or a city: all its stations. */
                    from: string;
                    /** @description For people. */
                    from_name: string;
                    /** @description The same in English. */
                    from_name_en: string;
                    to: string;
                    to_name: string;
                    to_name_en: string;
                }[];
            };
        };
        WatchJobs: {
            /** @description The latest 50, the newest first. */
            watch_jobs: components["schemas"]["WatchJob"][];
        };
    };
    responses: {
        /** @description malformed_json, missing_idempotency_key, invalid_idempotency_key, conflicting_headers */
        BadRequest: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description body_too_large */
        BodyTooLarge: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description challenge_required: ask for one and send the same again with its answer (`POST /api/v1/challenges`); automated_request: not served for now, with Retry-After */
        ChallengeRequired: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description Conflict with the current state: sold_out, seat_taken, wish_not_met, not_admitted, not_served, departed, not_on_sale, departure_cancelled, no_fare, hold_expired, not_payable, not_cancellable, not_refundable, already_refunded, unpaid_order_exists, too_many_orders, too_many_cancellations, ticket_exists, journey_conflict, student_trips_used_up, username_taken */
        Conflict: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description not_allowed: signed in, but without the permission; own_order: staff cannot handle their own orders */
        Forbidden: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description unknown_station, ambiguous_station, unknown_departure, unknown_class, unknown_seat, unknown_order, unknown_ticket, unknown_message */
        NotFound: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description precondition_failed: it has changed since it was read */
        PreconditionFailed: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description precondition_required: `If-Match` is missing */
        PreconditionRequired: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description A payment or identity provider is unreachable or returned an invalid response. Nothing was paid and no one was signed in. Retry, with the same key for a payment. */
        ProviderFailed: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description too_many_attempts, rate_limited (`field` says by what: account, device or address); with Retry-After in seconds */
        TooManyAttempts: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description unauthenticated */
        Unauthenticated: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description overloaded, stopping, storage_full, too_many_streams; with Retry-After in seconds: 1 to 5 for overloaded, not the same for all, so that they do not come back together. Under overload searches and seat maps are refused first, then new orders, then reads of orders, and payments, cancellations and refunds last */
        Unavailable: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description invalid_field, past_date, idempotency_key_reused, too_many_passengers, duplicate_passenger, child_alone, too_many_lap_children, age_does_not_fit, overlapping_legs, weak_password, unsupported_payment_method */
        Unprocessable: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description unsupported_media_type */
        UnsupportedMediaType: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
        /** @description wrong_credentials */
        WrongCredentials: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
    };
    parameters: {
        /** @description The admission token, for an on-sale event with a waiting room. */
        Admission: string;
        /** @description The reference or the id of any order of the booking. Another account's booking looks like one that does not exist. A reference finds the account's latest 10,000 orders. For staff, one that several bookings share is refused as `ambiguous_reference`. */
        BookingReference: string;
        /** @description A departure_id. */
        DepartureId: string;
        /** @description A kind of entity, or a document. */
        DraftCollection: components["schemas"]["DraftCollection"];
        /** @description The id of a draft. For reading entities, `in-force` stands for the catalog in force. */
        DraftId: string;
        /** @description The parts of the key, joined by commas. A comma, slash, backslash or tilde within a part is written as `~2C`, `~2F`, `~5C` or `~7E`. */
        DraftKey: string;
        /** @description The position of a stop, from 0. */
        DraftStopIndex: number;
        /** @description 1 to 255 visible ASCII characters, such as a UUID. Use a new key for each request, and the same key for its retries. */
        IdempotencyKey: string;
        /** @description The ETag that was read. Required to change or delete what exists. */
        IfMatch: string;
        /** @description As the list of jobs names it. */
        JobName: string;
        /** @description A letter_id. An email whose content has been deleted cannot be resent. */
        LetterId: string;
        /** @description An order_id. Another account's order looks like one that does not exist. */
        OrderId: string;
        /** @description With `booking`, the answer covers all orders of this order's booking. */
        OrderScope: "order" | "booking";
        /** @description A payout_id. */
        PayoutId: string;
        /** @description A comma-separated list of `web`, `counter` and `agency`. */
        ReportChannel: string;
        /** @description The code of a class. */
        ReportClass: string;
        /** @description The currency to report; currencies are never added up. Default: that of the catalog or, if only others were sold in the range, the first of `currencies`. */
        ReportCurrency: string;
        /** @description `next_cursor` of the previous page. Paging ends after 10,000 rows. */
        ReportCursor: string;
        /** @description A station or city, by code or name. With it, `series` is empty. */
        ReportDestination: string;
        /** @description A file has the first 10,000 rows, whatever `cursor` and `limit` are, and then one row for all others. */
        ReportFormat: "json" | "csv" | "xlsx" | "pdf";
        /** @description The first day, in the operator's time zone. Default: 29 days before `until`; for segment-load, today. */
        ReportFrom: string;
        /** @description The language of a file. */
        ReportLanguage: "zh" | "en";
        /** @description The most rows on a page. */
        ReportLimit: number;
        /** @description A comma-separated list of `sandbox`, `alipay`, `wechat_pay`, `stripe`, `counter` (cash), `balance` and `agency_prepaid`. */
        ReportMethod: string;
        /** @description A station or city, by code or name. With it, `series` is empty. */
        ReportOrigin: string;
        /** @description The length of the periods. Weeks begin on Monday. The first and the last period are cut to the range. */
        ReportPeriod: "day" | "week" | "month";
        /** @description Chosen by the client when it creates the schedule. */
        ReportScheduleId: string;
        /** @description The last day, inclusive. The range has at most 732 days. Default: today; for segment-load, 29 days after `from`. */
        ReportUntil: string;
        /** @description The ID of an on-sale event with a waiting room. */
        SaleId: string;
        /** @description The id of a cash shift. */
        ShiftId: string;
        /** @description `terms`, `privacy-notice`, or the slug of a help page. */
        ShopPageSlug: string;
    };
    requestBodies: never;
    headers: never;
    pathItems: never;
}
export type $defs = Record<string, never>;
export interface operations {
    getApiPage: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/html": string;
                };
            };
        };
    };
    authorizePnr: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AuthorizePnrRequest"];
            };
        };
        responses: {
            /** @description Done, where `code` is 0. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignedAnswer"];
                };
            };
            /** @description Refused: `code` says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignedAnswer"];
                };
            };
        };
    };
    bookPnr: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["BookPnrRequest"];
            };
        };
        responses: {
            /** @description Done, where `code` is 0. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignedAnswer"];
                };
            };
            /** @description Refused: `code` says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignedAnswer"];
                };
            };
        };
    };
    cancelPassenger: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["CancelPassengerRequest"];
            };
        };
        responses: {
            /** @description Done, where `code` is 0. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignedAnswer"];
                };
            };
            /** @description Refused: `code` says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignedAnswer"];
                };
            };
        };
    };
    cancelPnr: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["CancelPnrRequest"];
            };
        };
        responses: {
            /** @description Done, where `code` is 0. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignedAnswer"];
                };
            };
            /** @description Refused: `code` says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignedAnswer"];
                };
            };
        };
    };
    extractPnr: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ExtractPnrRequest"];
            };
        };
        responses: {
            /** @description Done, where `code` is 0. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignedAnswer"];
                };
            };
            /** @description Refused: `code` says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignedAnswer"];
                };
            };
        };
    };
    extractTicketNo: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ExtractTicketNoRequest"];
            };
        };
        responses: {
            /** @description Done, where `code` is 0. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignedAnswer"];
                };
            };
            /** @description Refused: `code` says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignedAnswer"];
                };
            };
        };
    };
    giveTask: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["GetTaskRequest"];
            };
        };
        responses: {
            /** @description Done, where `code` is 0. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignedAnswer"];
                };
            };
            /** @description Refused: `code` says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignedAnswer"];
                };
            };
        };
    };
    issueTicket: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["IssueTicketRequest"];
            };
        };
        responses: {
            /** @description Done, where `code` is 0. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignedAnswer"];
                };
            };
            /** @description Refused: `code` says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignedAnswer"];
                };
            };
        };
    };
    queryAv: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["QueryAvRequest"];
            };
        };
        responses: {
            /** @description Done, where `code` is 0. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignedAnswer"];
                };
            };
            /** @description Refused: `code` says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignedAnswer"];
                };
            };
        };
    };
    reportResult: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ReportResultRequest"];
            };
        };
        responses: {
            /** @description Done, where `code` is 0. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignedAnswer"];
                };
            };
            /** @description Refused: `code` says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignedAnswer"];
                };
            };
        };
    };
    getApiStyle: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A style sheet. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/css": string;
                };
            };
        };
    };
    getTaskStatus: {
        parameters: {
            query: {
                /** @description Returns this part of a long result instead. */
                offset?: number;
                /** @description A task_id. */
                task_id: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done, where `code` is 0. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignedAnswer"];
                };
            };
            /** @description Refused: `code` says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignedAnswer"];
                };
            };
        };
    };
    askTaskStatus: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["TaskStatusRequest"];
            };
        };
        responses: {
            /** @description Done, where `code` is 0. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignedAnswer"];
                };
            };
            /** @description Refused: `code` says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignedAnswer"];
                };
            };
        };
    };
    createAccount: {
        parameters: {
            query?: never;
            header: {
                /** @description 1 to 255 visible ASCII characters, such as a UUID. Use a new key for each request, and the same key for its retries. */
                "Idempotency-Key": components["parameters"]["IdempotencyKey"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewAccount"];
            };
        };
        responses: {
            /** @description The account. */
            201: {
                headers: {
                    /** @description true when this is a replay of the first response */
                    "Idempotency-Replayed"?: "true";
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Account"];
                };
            };
            400: components["responses"]["BadRequest"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            429: components["responses"]["TooManyAttempts"];
            503: components["responses"]["Unavailable"];
        };
    };
    listAgencyAnnouncements: {
        parameters: {
            query?: {
                /** @description The `next` of the previous page. */
                before?: string;
                /** @description The page size. */
                limit?: number;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyAnnouncements"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    publishAgencyAnnouncement: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AgencyAnnouncementDraft"];
            };
        };
        responses: {
            /** @description Done. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyAnnouncement"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    withdrawAgencyAnnouncement: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description An announcement_id. */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listMemberCallbacks: {
        parameters: {
            query?: {
                /** @description The `next` of the page before. */
                before?: string;
                /** @description The maximum number of results. */
                limit?: number;
                /** @description Only those that match. */
                state?: "waiting" | "delivered" | "given_up" | "stopped";
                /** @description Of one user only. */
                user?: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyCallbacks"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getMemberCallback: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A task_id. */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyCallback"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    replayMemberCallback: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A task_id. */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listMemberCalls: {
        parameters: {
            query?: {
                /** @description The `next` of the page before. */
                before?: string;
                /** @description From this time on. */
                from?: string;
                /** @description A key_id. */
                key?: string;
                /** @description The maximum number of results. */
                limit?: number;
                /** @description The end of the path, such as `book_pnr`. */
                operation?: string;
                /** @description Only those that were accepted, or refused. */
                outcome?: "ok" | "refused";
                /** @description The caller's requestId. */
                request_id?: string;
                /** @description Before this time. */
                until?: string;
                /** @description Of one user only. */
                user?: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyCalls"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listMemberEndpoints: {
        parameters: {
            query?: {
                /** @description Of one user only. */
                user?: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyEndpoints"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    watchAgencyTasks: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A stream. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/event-stream": string;
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            503: components["responses"]["Unavailable"];
        };
    };
    exportAgencyTable: {
        parameters: {
            query: {
                /** @description Of `figures`: group by any of hour, day, week (from Monday), month, user, terminal, office, type, source, outcome, separated by commas. */
                by?: string;
                /** @description What kind of file. */
                format: "csv" | "xlsx" | "pdf";
                /** @description Of `statement` and `reconciliation` the first day (`2026-12-01`), and needed; else a time: then or later. */
                from?: string;
                /** @description Of `funds`: only those. */
                kind?: string;
                /** @description Language of the file. */
                lang?: "zh" | "en";
                /** @description Of `tasks` and `figures`: only those. */
                office?: string;
                /** @description Of `figures`: only tasks that ended in this state. */
                outcome?: "DONE" | "FAILED" | "CANCELLED" | "EXPIRED";
                /** @description Of `tasks`: only the parts of this task. */
                part_of?: string;
                /** @description Of `tasks`: only those. */
                pnr?: string;
                /** @description Of `tasks`: only those. */
                request_id?: string;
                /** @description Of `tasks` as CSV or XLSX: add the columns Result and Error. Needs the permission to download a task's result. */
                results?: boolean;
                /** @description Of `tasks`: only those. */
                source?: "page" | "api" | "schedule" | "host";
                /** @description Of `tasks`: only those. */
                state?: "PENDING" | "ASSIGNED" | "RUNNING" | "RETRY_WAIT" | "UNCERTAIN" | "MANUAL" | "DONE" | "FAILED" | "CANCELLED" | "EXPIRED";
                /** @description Of `tasks`: several states with commas. */
                states?: string;
                /** @description Of `tasks` and `figures`: only those. */
                terminal?: string;
                /** @description Of `tasks` and `figures`: only those. */
                type?: "query_av" | "book_pnr" | "extract_pnr" | "cancel_passenger" | "cancel_pnr" | "issue_ticket" | "extract_ticket_no" | "authorize_pnr";
                /** @description Likewise the last day, which belongs to it; or a time: before. */
                until?: string;
                /** @description Of one user only; needed for `statement` and `reconciliation`. */
                user?: string;
                /** @description Of `figures`: the IANA time zone of hours, days, weeks and months, such as `Asia/Shanghai`. Default: UTC+8. */
                zone?: string;
            };
            header?: never;
            path: {
                /** @description `statement` (each change of an account, with its balance), `reconciliation` (what each request cost, by which entries), `funds`, `tasks` or `figures`. */
                name: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The file. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/pdf": string;
                    "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet": string;
                    "text/csv": string;
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            429: components["responses"]["TooManyAttempts"];
            503: components["responses"]["Unavailable"];
        };
    };
    listMemberFunds: {
        parameters: {
            query?: {
                /** @description The `next` of the page before. */
                before?: string;
                /** @description Then or later. */
                from?: string;
                /** @description Only those that match. */
                kind?: string;
                /** @description The maximum number of results. */
                limit?: number;
                /** @description Before. */
                until?: string;
                /** @description Of one user only. */
                user?: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyFunds"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    changeMemberKey: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A key_id. */
                id: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AgencyKeyWish"];
            };
        };
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyKey"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    dropMemberKey: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A key_id. */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    renewMemberSecret: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A key_id. */
                id: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AgencySecretWish"];
            };
        };
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencySecret"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    testMemberCallback: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A key_id. */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: {
            content: {
                "application/json": components["schemas"]["AgencyCallbackTestRequest"];
            };
        };
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyCallbackTest"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            429: components["responses"]["TooManyAttempts"];
            503: components["responses"]["Unavailable"];
        };
    };
    listMembers: {
        parameters: {
            query?: {
                /** @description `next` of the previous page. */
                before?: string;
                /** @description The page size. */
                limit?: number;
                /** @description A part of the username. */
                q?: string;
                /** @description Whether the user has the role `administrator`. */
                role?: "administrator" | "user";
                /** @description Only users within this part. */
                scope?: string;
                /** @description A user whose account is disabled counts as `disabled`. */
                status?: "waiting" | "active" | "disabled";
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyMembers"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    addMember: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewAgencyMember"];
            };
        };
        responses: {
            /** @description Done. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyMembership"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getMember: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A username. */
                name: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyMemberDetail"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    putMember: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A username. */
                name: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AgencyMemberWish"];
            };
        };
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyMembership"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    deleteMember: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A username. */
                name: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    approveMember: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A username. */
                name: string;
            };
            cookie?: never;
        };
        requestBody?: {
            content: {
                "application/json": components["schemas"]["AgencyMemberApproval"];
            };
        };
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyMembership"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    replayMemberCallbacks: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A username. */
                name: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AgencyReplayWish"];
            };
        };
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyReplay"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listMemberDays: {
        parameters: {
            query: {
                /** @description The first day. */
                from: string;
                /** @description The last day. */
                until: string;
            };
            header?: never;
            path: {
                /** @description A username. */
                name: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyDays"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    enableMemberEndpoint: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A username. */
                name: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AgencyEndpoint"];
            };
        };
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listMemberEntries: {
        parameters: {
            query?: {
                /** @description The `next` of the page before. */
                before?: string;
                /** @description Then or later. */
                from?: string;
                /** @description The maximum number of results. */
                limit?: number;
                /** @description Only entries of tasks that ended at this terminal (a terminal_id). Holds are left out. */
                terminal?: string;
                /** @description Only entries of tasks of this type. */
                type?: "query_av" | "book_pnr" | "extract_pnr" | "cancel_passenger" | "cancel_pnr" | "issue_ticket" | "extract_ticket_no" | "authorize_pnr";
                /** @description Before. */
                until?: string;
            };
            header?: never;
            path: {
                /** @description A username. */
                name: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyEntries"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    changeFunds: {
        parameters: {
            query?: never;
            header: {
                /** @description 1 to 255 visible ASCII characters, such as a UUID. Use a new key for each request, and the same key for its retries. */
                "Idempotency-Key": components["parameters"]["IdempotencyKey"];
            };
            path: {
                /** @description A username. */
                name: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AgencyFundsChange"];
            };
        };
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyBalance"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listMemberKeys: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A username. */
                name: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyKeys"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    addMemberKey: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A username. */
                name: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AgencyKeyWish"];
            };
        };
        responses: {
            /** @description Done. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["NewAgencyKey"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    resetMemberPassword: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A username. */
                name: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyPasswordReset"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getMemberPriceList: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A username. */
                name: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyPriceList"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    setMemberStatus: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A username. */
                name: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AgencyMemberStatus"];
            };
        };
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyMembership"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listOffices: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyOffices"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    putOffice: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description An office. */
                id: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AgencyOfficeWish"];
            };
        };
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyOffice"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getPnrOwner: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description An office. */
                id: string;
                /** @description A PNR. */
                name: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyPnrOwner"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    assignPnr: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description An office. */
                id: string;
                /** @description A PNR. */
                name: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AgencyPnrAssignment"];
            };
        };
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyPnrOwner"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listOfficeUsers: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description An office. */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyOfficeUsers"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    grantOffice: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description An office. */
                id: string;
                /** @description A username. */
                name: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AgencyOfficeGrant"];
            };
        };
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyOfficeUser"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    takeOffice: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description An office. */
                id: string;
                /** @description A username. */
                name: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listAgencyOperations: {
        parameters: {
            query?: {
                /** @description The `next` of the previous page. */
                before?: string;
                /** @description From this time on. */
                from?: string;
                /** @description The page size. */
                limit?: number;
                /** @description Only those that were accepted, or refused. */
                outcome?: "ok" | "refused";
                /** @description Before this time. */
                until?: string;
                /** @description Of one user only. */
                user?: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyOperations"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listPrices: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyPrices"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    addPrice: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AgencyPriceWish"];
            };
        };
        responses: {
            /** @description Done. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyPrice"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    changePrice: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A price_id. */
                id: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AgencyPriceWish"];
            };
        };
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyPrice"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    dropPrice: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A price_id. */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listAgencySettings: {
        parameters: {
            query?: {
                /** @description The part of the operator; left out: the whole. */
                scope?: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencySettings"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    setAgencySetting: {
        parameters: {
            query?: {
                /** @description The part of the operator; left out: the whole. */
                scope?: string;
            };
            header?: never;
            path: {
                /** @description A setting's key. */
                name: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AgencySettingWish"];
            };
        };
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencySetting"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    clearAgencySetting: {
        parameters: {
            query?: {
                /** @description The part of the operator; left out: the whole. */
                scope?: string;
            };
            header?: never;
            path: {
                /** @description A setting's key. */
                name: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getAgencyStatistics: {
        parameters: {
            query?: {
                /** @description Group by any of hour, day, week (from Monday), month, user, terminal, office, type, source, outcome, separated by commas. */
                by?: string;
                /** @description Then or later. */
                from?: string;
                /** @description Only what was done there. */
                office?: string;
                /** @description Only tasks that ended in this state. */
                outcome?: "DONE" | "FAILED" | "CANCELLED" | "EXPIRED";
                /** @description Only what this terminal did (a terminal_id). */
                terminal?: string;
                /** @description Only tasks of this type. */
                type?: "query_av" | "book_pnr" | "extract_pnr" | "cancel_passenger" | "cancel_pnr" | "issue_ticket" | "extract_ticket_no" | "authorize_pnr";
                /** @description Before. */
                until?: string;
                /** @description Of one user only. */
                user?: string;
                /** @description The IANA time zone of hours, days, weeks and months, such as `Asia/Shanghai`. Default: UTC+8. */
                zone?: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyStatistics"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getAgencyDashboard: {
        parameters: {
            query?: {
                /** @description Tasks and callbacks of one user only. */
                user?: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The summary. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyDashboard"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    runAgencyTaskBatch: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AgencyTaskBatch"];
            };
        };
        responses: {
            /** @description A result for each task. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyTaskBatchResults"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listAgencyTasks: {
        parameters: {
            query?: {
                /** @description The `next` of the page before. */
                before?: string;
                /** @description Then or later. */
                from?: string;
                /** @description The maximum number of results. */
                limit?: number;
                /** @description Only those that match. */
                office?: string;
                /** @description Only the parts of this task. */
                part_of?: string;
                /** @description Only those that match. */
                pnr?: string;
                /** @description Only those that match. */
                request_id?: string;
                /** @description Only those that match. */
                source?: "page" | "api" | "schedule" | "host";
                /** @description Only those that match. */
                state?: "PENDING" | "ASSIGNED" | "RUNNING" | "RETRY_WAIT" | "UNCERTAIN" | "MANUAL" | "DONE" | "FAILED" | "CANCELLED" | "EXPIRED";
                /** @description Several states with commas: `FAILED,EXPIRED`. */
                states?: string;
                /** @description A terminal_id. */
                terminal?: string;
                /** @description Only those that match. */
                type?: "query_av" | "book_pnr" | "extract_pnr" | "cancel_passenger" | "cancel_pnr" | "issue_ticket" | "extract_ticket_no" | "authorize_pnr";
                /** @description Before. */
                until?: string;
                /** @description Of one user only. */
                user?: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyTasks"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getAgencyTask: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A task_id. */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyTaskDetail"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    cancelAgencyTask: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A task_id. */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    moveTask: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A task_id. */
                id: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AgencyMoving"];
            };
        };
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    rankTask: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A task_id. */
                id: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AgencyRanking"];
            };
        };
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getAgencyTaskResult: {
        parameters: {
            query?: {
                /** @description Where the part begins: 0, then the `next` of the part before. */
                offset?: number;
            };
            header?: never;
            path: {
                /** @description A task_id. */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyResultPart"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    retryTask: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A task_id. */
                id: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AgencyRetrying"];
            };
        };
        responses: {
            /** @description Another task does it. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyTaskName"];
                };
            };
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    settleTask: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A task_id. */
                id: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AgencySettling"];
            };
        };
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listTerminalEvents: {
        parameters: {
            query?: {
                /** @description The `next` of the previous page. */
                before?: string;
                /** @description From this time on. */
                from?: string;
                /** @description The page size. */
                limit?: number;
                /** @description An office number. */
                office?: string;
                /** @description A terminal_id. */
                terminal?: string;
                /** @description Before this time. */
                until?: string;
                /** @description One kind of change. */
                what?: "changed" | "online" | "offline";
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyTerminalEvents"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listTerminals: {
        parameters: {
            query?: {
                /** @description The `next` of the previous page. */
                before?: string;
                /** @description A group name. */
                group?: string;
                /** @description Page size. Adds `next` and `facets` to the response. */
                limit?: number;
                /** @description An office number. */
                office?: string;
                /** @description Words that must all occur in the office, PID, name, group or remark, or be the id. */
                q?: string;
                /** @description Deleted terminals are listed only with `deleted`. */
                status?: "online" | "busy" | "quiet" | "offline" | "disabled" | "deleted";
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyTerminals"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    addTerminal: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AgencyTerminalWish"];
            };
        };
        responses: {
            /** @description Done. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyTerminal"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getTerminal: {
        parameters: {
            query?: {
                /** @description With `true`, a deleted terminal is found too. */
                deleted?: boolean;
            };
            header?: never;
            path: {
                /** @description A terminal_id. */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyTerminalDetail"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    changeTerminal: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A terminal_id. */
                id: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AgencyTerminalWish"];
            };
        };
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyTerminal"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    deleteTerminal: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A terminal_id. */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listTerminalHistory: {
        parameters: {
            query?: {
                /** @description The `next` of the previous page. */
                before?: string;
                /** @description Page size. */
                limit?: number;
            };
            header?: never;
            path: {
                /** @description A terminal_id. */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyTerminalHistory"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    inviteTerminal: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A terminal_id. */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyInvitation"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listTerminalPnrs: {
        parameters: {
            query?: {
                /** @description The `next` of the previous page. */
                before?: string;
                /** @description Which list. */
                kind?: "produced" | "ticketed";
                /** @description Page size. */
                limit?: number;
            };
            header?: never;
            path: {
                /** @description A terminal_id. */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyTerminalPnrs"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getTerminalScreens: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A terminal_id. */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyScreens"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    askForScreen: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A terminal_id. */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getScreenImage: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A terminal_id. */
                id: string;
                /** @description An image_id. */
                name: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The picture as the terminal sent it. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "image/jpeg": string;
                    "image/png": string;
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    createTerminalSecret: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A terminal_id. */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyTerminalSecret"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    watchTerminal: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A terminal_id. */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    unwatchTerminal: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A terminal_id. */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getAnyBalance: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A username. */
                name: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The balance. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Balance"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            503: components["responses"]["Unavailable"];
        };
    };
    setBalance: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A username. */
                name: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    /**
                     * Format: int64
                     * @description The new balance, in minor units.
                     */
                    balance: number;
                    /**
                     * Format: int64
                     * @description The balance that you read.
                     */
                    was: number;
                };
            };
        };
        responses: {
            /** @description The balance as it is now. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Balance"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getAnyBooking: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description The reference or the id of any order of the booking. Another account's booking looks like one that does not exist. A reference finds the account's latest 10,000 orders. For staff, one that several bookings share is refused as `ambiguous_reference`. */
                reference: components["parameters"]["BookingReference"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The booking. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Booking"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            503: components["responses"]["Unavailable"];
        };
    };
    quoteAnyBookingChange: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description The reference or the id of any order of the booking. Another account's booking looks like one that does not exist. A reference finds the account's latest 10,000 orders. For staff, one that several bookings share is refused as `ambiguous_reference`. */
                reference: components["parameters"]["BookingReference"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["BookingChange"];
            };
        };
        responses: {
            /** @description What it costs now. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Quote"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    changeAnyBooking: {
        parameters: {
            query?: {
                /** @description `false` leaves cash that is due back for a later `payouts`. So does a caller without the permission `payOutCash`. */
                pay_out?: boolean;
            };
            header: {
                /** @description The admission token, for an on-sale event with a waiting room. */
                Admission?: components["parameters"]["Admission"];
                /** @description 1 to 255 visible ASCII characters, such as a UUID. Use a new key for each request, and the same key for its retries. */
                "Idempotency-Key": components["parameters"]["IdempotencyKey"];
            };
            path: {
                /** @description The reference or the id of any order of the booking. Another account's booking looks like one that does not exist. A reference finds the account's latest 10,000 orders. For staff, one that several bookings share is refused as `ambiguous_reference`. */
                reference: components["parameters"]["BookingReference"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["BookingChange"];
            };
        };
        responses: {
            /** @description The new order, and the cash to hand over. */
            201: {
                headers: {
                    /** @description true when this is a replay of the first response */
                    "Idempotency-Replayed"?: "true";
                    /** @description The journal position that this response reflects; a later one on a replay. */
                    "X-Data-Seq"?: string;
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["CounterResult"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listAnyAlternatives: {
        parameters: {
            query?: {
                /** @description The local date of departure. Default: the journey's own day and the next. */
                date?: string;
                /** @description Another destination: a station's code or name, or a city. */
                to?: string;
            };
            header?: {
                /** @description The admission token, for an on-sale event with a waiting room. */
                Admission?: components["parameters"]["Admission"];
            };
            path: {
                /** @description A `journey_id` or any other ticket of that journey. */
                journey_id: string;
                /** @description The reference or the id of any order of the booking. Another account's booking looks like one that does not exist. A reference finds the account's latest 10,000 orders. For staff, one that several bookings share is refused as `ambiguous_reference`. */
                reference: components["parameters"]["BookingReference"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The routes, best first. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["JourneyAlternatives"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    quoteAnyBookingRefund: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description The reference or the id of any order of the booking. Another account's booking looks like one that does not exist. A reference finds the account's latest 10,000 orders. For staff, one that several bookings share is refused as `ambiguous_reference`. */
                reference: components["parameters"]["BookingReference"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["BookingRefund"];
            };
        };
        responses: {
            /** @description What it costs now. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Quote"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    refundAnyBooking: {
        parameters: {
            query?: {
                /** @description `false` leaves cash that is due back for a later `payouts`. So does a caller without the permission `payOutCash`. */
                pay_out?: boolean;
            };
            header: {
                /** @description 1 to 255 visible ASCII characters, such as a UUID. Use a new key for each request, and the same key for its retries. */
                "Idempotency-Key": components["parameters"]["IdempotencyKey"];
            };
            path: {
                /** @description The reference or the id of any order of the booking. Another account's booking looks like one that does not exist. A reference finds the account's latest 10,000 orders. For staff, one that several bookings share is refused as `ambiguous_reference`. */
                reference: components["parameters"]["BookingReference"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["BookingRefund"];
            };
        };
        responses: {
            /** @description The order of the first ticket, and the cash to hand over. */
            200: {
                headers: {
                    /** @description true when this is a replay of the first response */
                    "Idempotency-Replayed"?: "true";
                    /** @description The journal position that this response reflects; a later one on a replay. */
                    "X-Data-Seq"?: string;
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["CounterResult"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getCashReconciliation: {
        parameters: {
            query?: {
                /** @description The first day; by default 30 days before `until`. */
                from?: string;
                /** @description The last day; by default today. */
                until?: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The days on which cash moved, latest first. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["CashReconciliation"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listDrafts: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        drafts: components["schemas"]["Draft"][];
                    };
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            503: components["responses"]["Unavailable"];
        };
    };
    createDraft: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    comment?: string;
                    name: string;
                };
            };
        };
        responses: {
            /** @description Created. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Draft"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getDraft: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description The id of a draft. For reading entities, `in-force` stands for the catalog in force. */
                draft: components["parameters"]["DraftId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Draft"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    deleteDraft: {
        parameters: {
            query?: never;
            header?: {
                /** @description The ETag that was read. Required to change or delete what exists. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path: {
                /** @description The id of a draft. For reading entities, `in-force` stands for the catalog in force. */
                draft: components["parameters"]["DraftId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            412: components["responses"]["PreconditionFailed"];
            422: components["responses"]["Unprocessable"];
            428: components["responses"]["PreconditionRequired"];
            503: components["responses"]["Unavailable"];
        };
    };
    renameDraft: {
        parameters: {
            query?: never;
            header?: {
                /** @description The ETag that was read. Required to change or delete what exists. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path: {
                /** @description The id of a draft. For reading entities, `in-force` stands for the catalog in force. */
                draft: components["parameters"]["DraftId"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    comment?: string;
                    name?: string;
                };
            };
        };
        responses: {
            /** @description OK. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Draft"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            412: components["responses"]["PreconditionFailed"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            428: components["responses"]["PreconditionRequired"];
            503: components["responses"]["Unavailable"];
        };
    };
    getDraftCollection: {
        parameters: {
            query?: {
                /** @description The `next_cursor` of the page before. It replaces `offset`. */
                cursor?: string;
                /** @description Only items that the draft has edited. */
                edited?: boolean;
                /** @description Items to return. */
                limit?: number;
                /** @description Items to skip. */
                offset?: number;
                /** @description Only items whose key or names contain this text. */
                q?: string;
                /** @description A field to sort by, with `-` before it for descending order. A path such as `stops.depart` takes the first value. Default: the key, after the items that have `q` as a whole word. */
                sort?: string;
                /** @description `field:value`: only items with this value, such as `stops.station:LIS`. */
                where?: string;
            };
            header?: never;
            path: {
                /** @description A kind of entity, or a document. */
                collection: components["parameters"]["DraftCollection"];
                /** @description The id of a draft. For reading entities, `in-force` stands for the catalog in force. */
                draft: components["parameters"]["DraftId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        items: components["schemas"]["DraftEntity"][];
                        next_cursor?: string | null;
                        total: number;
                    } | components["schemas"]["DraftEntity"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    putDraftDocument: {
        parameters: {
            query?: never;
            header?: {
                /** @description The ETag that was read. Required to change or delete what exists. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path: {
                /** @description A kind of entity, or a document. */
                collection: components["parameters"]["DraftCollection"];
                /** @description The id of a draft. For reading entities, `in-force` stands for the catalog in force. */
                draft: components["parameters"]["DraftId"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["DraftValue"];
            };
        };
        responses: {
            /** @description OK. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["DraftEntity"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            412: components["responses"]["PreconditionFailed"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            428: components["responses"]["PreconditionRequired"];
            503: components["responses"]["Unavailable"];
        };
    };
    getDraftEntity: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A kind of entity, or a document. */
                collection: components["parameters"]["DraftCollection"];
                /** @description The id of a draft. For reading entities, `in-force` stands for the catalog in force. */
                draft: components["parameters"]["DraftId"];
                /** @description The parts of the key, joined by commas. A comma, slash, backslash or tilde within a part is written as `~2C`, `~2F`, `~5C` or `~7E`. */
                key: components["parameters"]["DraftKey"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["DraftEntity"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    putDraftEntity: {
        parameters: {
            query?: never;
            header?: {
                /** @description The ETag that was read. Required to change or delete what exists. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path: {
                /** @description A kind of entity, or a document. */
                collection: components["parameters"]["DraftCollection"];
                /** @description The id of a draft. For reading entities, `in-force` stands for the catalog in force. */
                draft: components["parameters"]["DraftId"];
                /** @description The parts of the key, joined by commas. A comma, slash, backslash or tilde within a part is written as `~2C`, `~2F`, `~5C` or `~7E`. */
                key: components["parameters"]["DraftKey"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["DraftValue"];
            };
        };
        responses: {
            /** @description OK. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["DraftEntity"];
                };
            };
            /** @description Created. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["DraftEntity"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            412: components["responses"]["PreconditionFailed"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            428: components["responses"]["PreconditionRequired"];
            503: components["responses"]["Unavailable"];
        };
    };
    deleteDraftEntity: {
        parameters: {
            query?: never;
            header?: {
                /** @description The ETag that was read. Required to change or delete what exists. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path: {
                /** @description A kind of entity, or a document. */
                collection: components["parameters"]["DraftCollection"];
                /** @description The id of a draft. For reading entities, `in-force` stands for the catalog in force. */
                draft: components["parameters"]["DraftId"];
                /** @description The parts of the key, joined by commas. A comma, slash, backslash or tilde within a part is written as `~2C`, `~2F`, `~5C` or `~7E`. */
                key: components["parameters"]["DraftKey"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            412: components["responses"]["PreconditionFailed"];
            422: components["responses"]["Unprocessable"];
            428: components["responses"]["PreconditionRequired"];
            503: components["responses"]["Unavailable"];
        };
    };
    activateDraft: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description The id of a draft. For reading entities, `in-force` stands for the catalog in force. */
                draft: components["parameters"]["DraftId"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    /** @description The kinds of `risks` to accept. A draft with a feed and any other risk is refused as `import_unsafe`. */
                    accept?: ("fares" | "days" | "capacity" | "stations" | "tickets" | "all")[];
                    /**
                     * Format: date-time
                     * @description Default: now.
                     */
                    at?: string;
                    /** @description Of the version. Default: the draft's comment, or its name. */
                    comment?: string;
                    on_conflict?: components["schemas"]["ConflictPolicy"];
                    /** @description The version that was in force then. If given, it must still be in force. */
                    parent?: number;
                    /** @description The revision of the draft that was reviewed. */
                    revision: number;
                };
            };
        };
        responses: {
            /** @description OK. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["CatalogActivation"];
                };
            };
            /** @description Accepted, and stored durably. */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Draft"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            412: components["responses"]["PreconditionFailed"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    cancelDraftActivation: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description The id of a draft. For reading entities, `in-force` stands for the catalog in force. */
                draft: components["parameters"]["DraftId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listDraftChanges: {
        parameters: {
            query?: {
                /** @description The `next_cursor` of the page before. It replaces `offset`. */
                cursor?: string;
                /** @description Items to return. */
                limit?: number;
                /** @description Items to skip. */
                offset?: number;
                /** @description Only items whose key or names contain this text. */
                q?: string;
            };
            header?: never;
            path: {
                /** @description The id of a draft. For reading entities, `in-force` stands for the catalog in force. */
                draft: components["parameters"]["DraftId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        items: components["schemas"]["DraftChange"][];
                        next_cursor?: string | null;
                        total: number;
                    };
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    discardDraftChange: {
        parameters: {
            query: {
                /** @description The collection of the edit. */
                collection: components["schemas"]["DraftCollection"];
                /** @description Its key; none for a document. */
                key?: string;
            };
            header?: {
                /** @description The ETag that was read. Required to change or delete what exists. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path: {
                /** @description The id of a draft. For reading entities, `in-force` stands for the catalog in force. */
                draft: components["parameters"]["DraftId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            412: components["responses"]["PreconditionFailed"];
            422: components["responses"]["Unprocessable"];
            428: components["responses"]["PreconditionRequired"];
            503: components["responses"]["Unavailable"];
        };
    };
    getDraftDiagram: {
        parameters: {
            query?: {
                /** @description Default: today. */
                date?: string;
                /** @description The code of the first station. */
                from?: string;
                /** @description The key of a service. */
                service?: string;
                /** @description The code of the last station. */
                to?: string;
            };
            header?: never;
            path: {
                /** @description The id of a draft. For reading entities, `in-force` stands for the catalog in force. */
                draft: components["parameters"]["DraftId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["CatalogDiagram"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getDraftDifference: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description The id of a draft. For reading entities, `in-force` stands for the catalog in force. */
                draft: components["parameters"]["DraftId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        difference: components["schemas"]["CatalogDifference"];
                        parent: number;
                        revision: number;
                    };
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    editDraftEntities: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description The id of a draft. For reading entities, `in-force` stands for the catalog in force. */
                draft: components["parameters"]["DraftId"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    edits: components["schemas"]["DraftEdit"][];
                };
            };
        };
        responses: {
            /** @description OK. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        /** @description The entity of each edit, or null if it is gone. */
                        items: (components["schemas"]["DraftEntity"] | null)[];
                        revision: number;
                    };
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            412: components["responses"]["PreconditionFailed"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            428: components["responses"]["PreconditionRequired"];
            503: components["responses"]["Unavailable"];
        };
    };
    getDraftFeedReport: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description The id of a draft. For reading entities, `in-force` stands for the catalog in force. */
                draft: components["parameters"]["DraftId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ImportReport"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    uploadDraftFeed: {
        parameters: {
            query?: {
                /** @description Of all tables, such as `GB18030`. Default: detected. */
                encoding?: string;
                /** @description Default: detected from the file names. */
                format?: "gtfs" | "native" | "cn";
                /** @description `all` also replaces the fares, formations, name and days that the feed does not supply. */
                replace?: "all";
            };
            header?: {
                /** @description The ETag that was read. Required to change or delete what exists. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path: {
                /** @description The id of a draft. For reading entities, `in-force` stands for the catalog in force. */
                draft: components["parameters"]["DraftId"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/zip": string;
            };
        };
        responses: {
            /** @description Accepted, and stored durably. */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Draft"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            412: components["responses"]["PreconditionFailed"];
            413: components["responses"]["BodyTooLarge"];
            422: components["responses"]["Unprocessable"];
            428: components["responses"]["PreconditionRequired"];
            503: components["responses"]["Unavailable"];
        };
    };
    deleteDraftFeed: {
        parameters: {
            query?: never;
            header?: {
                /** @description The ETag that was read. Required to change or delete what exists. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path: {
                /** @description The id of a draft. For reading entities, `in-force` stands for the catalog in force. */
                draft: components["parameters"]["DraftId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            412: components["responses"]["PreconditionFailed"];
            422: components["responses"]["Unprocessable"];
            428: components["responses"]["PreconditionRequired"];
            503: components["responses"]["Unavailable"];
        };
    };
    getDraftImpact: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description The id of a draft. For reading entities, `in-force` stands for the catalog in force. */
                draft: components["parameters"]["DraftId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        impact: components["schemas"]["CatalogImpact"];
                        overridden: string[];
                        parent: number;
                        problems: components["schemas"]["CatalogProblem"][];
                        revision: number;
                        /** @description Of an import, or a draft with a feed. */
                        risks: components["schemas"]["ImportRisk"][];
                        unsellable: components["schemas"]["Unsellable"];
                    };
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    testPrice: {
        parameters: {
            query: {
                /** @description Default: the dearest. */
                berth?: "lower" | "middle" | "upper";
                /** @description The day to change to. Default: the day after `date`. */
                change_date?: string;
                /** @description A class code. */
                class: string;
                /** @description The day on which the service leaves its first stop. */
                date: string;
                /** @description A station code. */
                from: string;
                /** @description The sold share of the class. */
                load_permille?: number;
                /** @description When the ticket is refunded or changed, in minutes before departure. Default: now. */
                minutes_before?: number;
                /** @description A service's key, or a train number. */
                service: string;
                /** @description The day of sale. Default: today. */
                sold_on?: string;
                /** @description A station code. */
                to: string;
                /** @description The passenger type. Default: adult. */
                type?: "adult" | "child" | "student" | "disabled";
            };
            header?: never;
            path: {
                /** @description The id of a draft. For reading entities, `in-force` stands for the catalog in force. */
                draft: components["parameters"]["DraftId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PriceTest"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getFareMatrix: {
        parameters: {
            query?: {
                /** @description A class code. Default: the class with the most places. */
                class?: string;
                /** @description `fares` has the entities for this kind of service. Default: those for any kind. */
                kind?: string;
            };
            header?: never;
            path: {
                /** @description The id of a draft. For reading entities, `in-force` stands for the catalog in force. */
                draft: components["parameters"]["DraftId"];
                /** @description The parts of the key, joined by commas. A comma, slash, backslash or tilde within a part is written as `~2C`, `~2F`, `~5C` or `~7E`. */
                key: components["parameters"]["DraftKey"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["FareMatrix"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getDraftStops: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description The id of a draft. For reading entities, `in-force` stands for the catalog in force. */
                draft: components["parameters"]["DraftId"];
                /** @description The parts of the key, joined by commas. A comma, slash, backslash or tilde within a part is written as `~2C`, `~2F`, `~5C` or `~7E`. */
                key: components["parameters"]["DraftKey"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["DraftStops"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    putDraftStops: {
        parameters: {
            query?: never;
            header?: {
                /** @description The ETag that was read. Required to change or delete what exists. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path: {
                /** @description The id of a draft. For reading entities, `in-force` stands for the catalog in force. */
                draft: components["parameters"]["DraftId"];
                /** @description The parts of the key, joined by commas. A comma, slash, backslash or tilde within a part is written as `~2C`, `~2F`, `~5C` or `~7E`. */
                key: components["parameters"]["DraftKey"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    stops: components["schemas"]["DraftStop"][];
                };
            };
        };
        responses: {
            /** @description OK. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["DraftStops"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            412: components["responses"]["PreconditionFailed"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            428: components["responses"]["PreconditionRequired"];
            503: components["responses"]["Unavailable"];
        };
    };
    addDraftStop: {
        parameters: {
            query?: {
                /** @description Its position, from 0. Default: last. */
                index?: number;
            };
            header?: {
                /** @description The ETag that was read. Required to change or delete what exists. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path: {
                /** @description The id of a draft. For reading entities, `in-force` stands for the catalog in force. */
                draft: components["parameters"]["DraftId"];
                /** @description The parts of the key, joined by commas. A comma, slash, backslash or tilde within a part is written as `~2C`, `~2F`, `~5C` or `~7E`. */
                key: components["parameters"]["DraftKey"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["DraftStop"];
            };
        };
        responses: {
            /** @description OK. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["DraftStops"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            412: components["responses"]["PreconditionFailed"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            428: components["responses"]["PreconditionRequired"];
            503: components["responses"]["Unavailable"];
        };
    };
    putDraftStop: {
        parameters: {
            query?: never;
            header?: {
                /** @description The ETag that was read. Required to change or delete what exists. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path: {
                /** @description The id of a draft. For reading entities, `in-force` stands for the catalog in force. */
                draft: components["parameters"]["DraftId"];
                /** @description The position of a stop, from 0. */
                index: components["parameters"]["DraftStopIndex"];
                /** @description The parts of the key, joined by commas. A comma, slash, backslash or tilde within a part is written as `~2C`, `~2F`, `~5C` or `~7E`. */
                key: components["parameters"]["DraftKey"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["DraftStop"];
            };
        };
        responses: {
            /** @description OK. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["DraftStops"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            412: components["responses"]["PreconditionFailed"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            428: components["responses"]["PreconditionRequired"];
            503: components["responses"]["Unavailable"];
        };
    };
    deleteDraftStop: {
        parameters: {
            query?: never;
            header?: {
                /** @description The ETag that was read. Required to change or delete what exists. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path: {
                /** @description The id of a draft. For reading entities, `in-force` stands for the catalog in force. */
                draft: components["parameters"]["DraftId"];
                /** @description The position of a stop, from 0. */
                index: components["parameters"]["DraftStopIndex"];
                /** @description The parts of the key, joined by commas. A comma, slash, backslash or tilde within a part is written as `~2C`, `~2F`, `~5C` or `~7E`. */
                key: components["parameters"]["DraftKey"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["DraftStops"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            412: components["responses"]["PreconditionFailed"];
            422: components["responses"]["Unprocessable"];
            428: components["responses"]["PreconditionRequired"];
            503: components["responses"]["Unavailable"];
        };
    };
    matchDraftStations: {
        parameters: {
            query: {
                /** @description Up to 200 codes or names, one on each line. */
                names: string;
            };
            header?: never;
            path: {
                /** @description The id of a draft. For reading entities, `in-force` stands for the catalog in force. */
                draft: components["parameters"]["DraftId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        matches: components["schemas"]["StationMatch"][];
                    };
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getOperatorSettings: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["OperatorSettings"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    changeOperatorSettings: {
        parameters: {
            query?: never;
            header?: {
                /** @description The `etag` that was read. With it, the request is refused if any setting has changed since. */
                "If-Match"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    /** @description Of the version. */
                    comment?: string;
                    /** @description Only checks the values and reports the impact. */
                    dry_run?: boolean;
                    /** @description By name. Null restores the default. */
                    values: {
                        [key: string]: components["schemas"]["SettingValue"];
                    };
                };
            };
        };
        responses: {
            /** @description `version` is null for a dry run, and if no value differs. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["CatalogActivation"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            409: components["responses"]["Conflict"];
            412: components["responses"]["PreconditionFailed"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getSettingsHistory: {
        parameters: {
            query?: {
                /** @description The `next_cursor` of the page before. */
                cursor?: string;
                /** @description Entries to return. */
                limit?: number;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        entries: components["schemas"]["SettingsHistoryEntry"][];
                        next_cursor: string | null;
                    };
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listCatalogVersions: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The newest 50, newest first. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        /** @description 0 before the first version. */
                        in_force: number;
                        /** @description The parts and settings for which the server's flags and files take precedence in this run, such as `quotas` or `settings.hold-seconds`. */
                        overridden: string[];
                        versions: components["schemas"]["CatalogVersion"][];
                    };
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            503: components["responses"]["Unavailable"];
        };
    };
    getCatalogVersion: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description The number of a catalog version. */
                n: number;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Its metadata, its size and its texts. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        network: {
                            currency: string;
                            name: string;
                            services: number;
                            stations: number;
                            zone: string;
                        };
                        /** @description Each in the format of its file; empty means the default. */
                        texts: {
                            forecasts: string;
                            formations: string;
                            invoice_terms: string;
                            quotas: string;
                            sale_times: string;
                            settings: string;
                            transfer_times: string;
                        };
                        version: components["schemas"]["CatalogVersion"];
                    };
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            503: components["responses"]["Unavailable"];
        };
    };
    compareCatalogVersions: {
        parameters: {
            query?: {
                /** @description The version to compare with; by default the parent. */
                from?: number;
            };
            header?: never;
            path: {
                /** @description The number of a catalog version. */
                n: number;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The changes that lead from one version to the other. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        difference: components["schemas"]["CatalogDifference"];
                        /** @description 0 is an empty network. */
                        from: number;
                        to: number;
                    };
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    exportCatalogVersion: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description The number of a catalog version. */
                n: number;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A zip archive. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/zip": string;
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            503: components["responses"]["Unavailable"];
        };
    };
    rollBackCatalog: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description The number of a catalog version. */
                n: number;
            };
            cookie?: never;
        };
        requestBody?: {
            content: {
                "application/json": components["schemas"]["CatalogRollback"];
            };
        };
        responses: {
            /** @description The new version is in force, or this was a dry run. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["CatalogActivation"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listClients: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description All of them, by name. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ApiClients"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
        };
    };
    putClient: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description Of the client. */
                name: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewApiClient"];
            };
        };
        responses: {
            /** @description It can sign in. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ClientSecret"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    deleteClient: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description Of the client. */
                name: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Deleted. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            503: components["responses"]["Unavailable"];
        };
    };
    getClosedDays: {
        parameters: {
            query?: {
                /** @description `next_cursor` of the page before. */
                cursor?: string;
                /** @description The maximum number of days. */
                limit?: number;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of them. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ClosedDays"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getClosedDaysCsv: {
        parameters: {
            query?: {
                /** @description `next_cursor` of the page before. */
                cursor?: string;
                /** @description The maximum number of days. */
                limit?: number;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description With a header line; amounts in minor units. */
            200: {
                headers: {
                    /** @description Present when there are earlier days: the `cursor` of the next page. */
                    "Next-Cursor"?: string;
                    [name: string]: unknown;
                };
                content: {
                    "text/csv": string;
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getCluster: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description At most a second old. In embedded mode there are no nodes. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ClusterStatus"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
        };
    };
    createCounterOrder: {
        parameters: {
            query?: never;
            header: {
                /** @description The admission token, for an on-sale event with a waiting room. */
                Admission?: components["parameters"]["Admission"];
                /** @description 1 to 255 visible ASCII characters, such as a UUID. Use a new key for each request, and the same key for its retries. */
                "Idempotency-Key": components["parameters"]["IdempotencyKey"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewCounterOrder"];
            };
        };
        responses: {
            /** @description Seats are held until `hold_expires_at`. Names are masked. */
            201: {
                headers: {
                    /** @description true when this is a replay of the first response */
                    "Idempotency-Replayed"?: "true";
                    /** @description The journal position that this response reflects; a later one on a replay. */
                    "X-Data-Seq"?: string;
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Order"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    cancelCounterOrder: {
        parameters: {
            query?: never;
            header: {
                /** @description 1 to 255 visible ASCII characters, such as a UUID. Use a new key for each request, and the same key for its retries. */
                "Idempotency-Key": components["parameters"]["IdempotencyKey"];
            };
            path: {
                /** @description An order_id. Another account's order looks like one that does not exist. */
                id: components["parameters"]["OrderId"];
            };
            cookie?: never;
        };
        requestBody?: {
            content: {
                "application/json": components["schemas"]["Empty"];
            };
        };
        responses: {
            /** @description The order, CANCELLED. */
            200: {
                headers: {
                    /** @description true when this is a replay of the first response */
                    "Idempotency-Replayed"?: "true";
                    /** @description The journal position that this response reflects; a later one on a replay. */
                    "X-Data-Seq"?: string;
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Order"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getOrderCash: {
        parameters: {
            query?: {
                /** @description With `booking`, the answer covers all orders of this order's booking. */
                scope?: components["parameters"]["OrderScope"];
            };
            header?: never;
            path: {
                /** @description An order_id. Another account's order looks like one that does not exist. */
                id: components["parameters"]["OrderId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The cash of the order. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["OrderCash"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    quoteAnyChange: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description An order_id. Another account's order looks like one that does not exist. */
                id: components["parameters"]["OrderId"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewChange"];
            };
        };
        responses: {
            /** @description What it costs now. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Quote"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    changeAnyOrder: {
        parameters: {
            query?: {
                /** @description `false` leaves cash that is due back for a later `payouts`. So does a caller without the permission `payOutCash`. */
                pay_out?: boolean;
            };
            header: {
                /** @description The admission token, for an on-sale event with a waiting room. */
                Admission?: components["parameters"]["Admission"];
                /** @description 1 to 255 visible ASCII characters, such as a UUID. Use a new key for each request, and the same key for its retries. */
                "Idempotency-Key": components["parameters"]["IdempotencyKey"];
            };
            path: {
                /** @description An order_id. Another account's order looks like one that does not exist. */
                id: components["parameters"]["OrderId"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewChange"];
            };
        };
        responses: {
            /** @description The new order, and the cash to hand over. */
            201: {
                headers: {
                    /** @description true when this is a replay of the first response */
                    "Idempotency-Replayed"?: "true";
                    /** @description The journal position that this response reflects; a later one on a replay. */
                    "X-Data-Seq"?: string;
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["CounterResult"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    payOutCash: {
        parameters: {
            query?: never;
            header: {
                /** @description 1 to 255 visible ASCII characters, such as a UUID. Use a new key for each request, and the same key for its retries. */
                "Idempotency-Key": components["parameters"]["IdempotencyKey"];
            };
            path: {
                /** @description An order_id. Another account's order looks like one that does not exist. */
                id: components["parameters"]["OrderId"];
            };
            cookie?: never;
        };
        requestBody?: {
            content: {
                "application/json": components["schemas"]["Empty"];
            };
        };
        responses: {
            /** @description The order, and the cash to hand over. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["CounterResult"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    quoteAnyRefund: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description An order_id. Another account's order looks like one that does not exist. */
                id: components["parameters"]["OrderId"];
            };
            cookie?: never;
        };
        requestBody?: {
            content: {
                "application/json": components["schemas"]["NewRefund"];
            };
        };
        responses: {
            /** @description What it costs now. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Quote"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    refundAnyOrder: {
        parameters: {
            query?: {
                /** @description `false` leaves cash that is due back for a later `payouts`. So does a caller without the permission `payOutCash`. */
                pay_out?: boolean;
            };
            header: {
                /** @description 1 to 255 visible ASCII characters, such as a UUID. Use a new key for each request, and the same key for its retries. */
                "Idempotency-Key": components["parameters"]["IdempotencyKey"];
            };
            path: {
                /** @description An order_id. Another account's order looks like one that does not exist. */
                id: components["parameters"]["OrderId"];
            };
            cookie?: never;
        };
        requestBody?: {
            content: {
                "application/json": components["schemas"]["NewRefund"];
            };
        };
        responses: {
            /** @description The order, and the cash to hand over. */
            200: {
                headers: {
                    /** @description true when this is a replay of the first response */
                    "Idempotency-Replayed"?: "true";
                    /** @description The journal position that this response reflects; a later one on a replay. */
                    "X-Data-Seq"?: string;
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["CounterResult"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    printTickets: {
        parameters: {
            query?: {
                /** @description How the barcode is written, see docs/reference/barcode-format.md: `CP1`, or `U2` for gates that read the codes of European railways. */
                format?: "CP1" | "U2";
                /** @description Language of the document. */
                lang?: "zh" | "en";
                /** @description A4 sheets, or an 80 mm roll. */
                paper?: "a4" | "roll";
                /** @description With `booking`, the answer covers all orders of this order's booking. */
                scope?: components["parameters"]["OrderScope"];
                /** @description The cash that the buyer handed over, in minor units. It is printed with the change, and not stored. */
                tendered?: number;
            };
            header?: never;
            path: {
                /** @description An order_id. Another account's order looks like one that does not exist. */
                id: components["parameters"]["OrderId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The PDF. On a roll each ticket and the receipt has its own page. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/pdf": string;
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listOwnShifts: {
        parameters: {
            query?: {
                /** @description `next_cursor` of the page before. */
                cursor?: string;
                /** @description Opened on or after this day. */
                from?: string;
                /** @description Page size. */
                limit?: number;
                /** @description Order of the list. */
                sort?: "opened_at" | "-opened_at";
                /** @description Only open or only closed shifts. */
                status?: "open" | "closed";
                /** @description Opened on or before this day. */
                until?: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of shifts. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Shifts"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    exportCustomers: {
        parameters: {
            query: {
                /** @description The file format. */
                format: "csv" | "xlsx";
                /** @description First day of creation, in the operator's zone. */
                from?: string;
                /** @description Only registered accounts, or only walk-in guests. */
                kind?: "registered" | "guest";
                /** @description The language of the headings. */
                lang?: "zh" | "en";
                /** @description A leading minus sorts descending. */
                sort?: "created_at" | "-created_at" | "username" | "-username";
                /** @description Only accounts with this status. */
                status?: "active" | "disabled";
                /** @description Last day of creation, inclusive. */
                until?: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The spreadsheet. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet": string;
                    "text/csv": string;
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    searchCustomers: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    /** @description Case, width, Latin accents, the order of names and a missing country code do not matter. */
                    q: string;
                };
            };
        };
        responses: {
            /** @description The customers of the first 100 matches. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        customers: components["schemas"]["CustomerMatch"][];
                        /** @description There are more matches. */
                        truncated: boolean;
                        /** @description False while travellers are still being indexed, as after an upgrade or a sales peak. */
                        up_to_date: boolean;
                    };
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listCustomers: {
        parameters: {
            query?: {
                /** @description `next_cursor` of the previous page. */
                cursor?: string;
                /** @description First day of creation, in the operator's zone. */
                from?: string;
                /** @description Only registered accounts, or only walk-in guests. */
                kind?: "registered" | "guest";
                /** @description Rows in a page. */
                limit?: number;
                /** @description A leading minus sorts descending. */
                sort?: "created_at" | "-created_at" | "username" | "-username";
                /** @description Only accounts with this status. */
                status?: "active" | "disabled";
                /** @description Last day of creation, inclusive. */
                until?: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description One page. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        customers: components["schemas"]["Customer"][];
                        /** @description Null on the last page. */
                        next_cursor: string | null;
                    };
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getCustomer: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description The customer's `account_id`. */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The customer. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["CustomerDetail"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            503: components["responses"]["Unavailable"];
        };
    };
    eraseCustomer: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description The customer's `account_id`. */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Erased. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            503: components["responses"]["Unavailable"];
        };
    };
    exportCustomerData: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description The customer's `account_id`. */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Names and documents are unmasked. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PersonalData"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            503: components["responses"]["Unavailable"];
        };
    };
    setCustomerStatus: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description The customer's `account_id`. */
                id: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    /** @enum {string} */
                    status: "active" | "disabled";
                };
            };
        };
        responses: {
            /** @description The account has this status. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getDashboard: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The parts that the caller may see. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Dashboard"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            503: components["responses"]["Unavailable"];
        };
    };
    listDepartures: {
        parameters: {
            query?: {
                /** @description The `next_cursor` of the page before. */
                cursor?: string;
                /** @description The service day; with `station`, the date at that station. Today by default. */
                date?: string;
                /** @description Departures on a page. */
                limit?: number;
                /** @description `load` is `peak_permille`. `train` puts an exact match of the `train` parameter first. A leading `-` reverses the order. */
                sort?: "time" | "train" | "sold" | "load" | "waiting" | "delay" | "-time" | "-train" | "-sold" | "-load" | "-waiting" | "-delay";
                /** @description Only departures in this state. */
                state?: "delayed" | "cancelled" | "shortened" | "sales_closed" | "waitlisted";
                /** @description A station or city, by code or name. */
                station?: string;
                /** @description The start of a train number. */
                train?: string;
                /** @description The last day of a period of up to 31 days. */
                until?: string;
                /** @description Only those that have not left their `stop` yet. */
                upcoming?: boolean;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description One page. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["DepartureBoard"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getRun: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A departure_id. */
                id: components["parameters"]["DepartureId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description As it is now. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["DepartureRun"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            503: components["responses"]["Unavailable"];
        };
    };
    blockSeats: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A departure_id. */
                id: components["parameters"]["DepartureId"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["BlockSeats"];
            };
        };
        responses: {
            /** @description As it is now. Repeating the request changes nothing. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["DepartureRun"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getBoarding: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A departure_id. */
                id: components["parameters"]["DepartureId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description By coach and seat. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Boarding"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            503: components["responses"]["Unavailable"];
        };
    };
    cancelRun: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A departure_id. */
                id: components["parameters"]["DepartureId"];
            };
            cookie?: never;
        };
        requestBody?: {
            content: {
                "application/json": components["schemas"]["CancelRun"];
            };
        };
        responses: {
            /** @description As it is now; passengers are moved or refunded next. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["DepartureRun"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getDepartureChart: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A departure_id. */
                id: components["parameters"]["DepartureId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The chart. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["DepartureChart"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            503: components["responses"]["Unavailable"];
        };
    };
    closeRunSales: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A departure_id. */
                id: components["parameters"]["DepartureId"];
            };
            cookie?: never;
        };
        requestBody?: {
            content: {
                "application/json": components["schemas"]["Empty"];
            };
        };
        responses: {
            /** @description As it is now. Repeating the request changes nothing. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["DepartureRun"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    copyRun: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A departure_id. */
                id: components["parameters"]["DepartureId"];
            };
            cookie?: never;
        };
        requestBody?: {
            content: {
                "application/json": {
                    /**
                     * Format: date-time
                     * @description When it leaves its first stop. All other times move as far.
                     */
                    departs_at: string;
                    /** @description Default: the one that is planned for this departure. */
                    formation?: string;
                    /** @description Default: that of this departure. */
                    number?: string;
                };
            };
        };
        responses: {
            /** @description It is in force. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SingleDeparture"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    delayRun: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A departure_id. */
                id: components["parameters"]["DepartureId"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["DelayRun"];
            };
        };
        responses: {
            /** @description As it is now. Repeating the request changes nothing. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["DepartureRun"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getDepartureImpact: {
        parameters: {
            query?: {
                /** @description To swap its coaches: the new formation. */
                formation?: string;
                /** @description To shorten it: the new origin. */
                from?: string;
                /** @description To shorten it: the new terminus. */
                to?: string;
            };
            header?: never;
            path: {
                /** @description A departure_id. */
                id: components["parameters"]["DepartureId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The counts. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["DepartureImpact"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getManifest: {
        parameters: {
            query?: {
                /** @description The kind of file. */
                format?: "pdf" | "xlsx" | "csv";
                /** @description The language of the file. */
                lang?: "zh" | "en";
                /** @description Adds names and masked document numbers. It needs the permission `getDeparturePassengers`. */
                names?: boolean;
            };
            header?: never;
            path: {
                /** @description A departure_id. */
                id: components["parameters"]["DepartureId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The file. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/pdf": string;
                    "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet": string;
                    "text/csv": string;
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    openRunSales: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A departure_id. */
                id: components["parameters"]["DepartureId"];
            };
            cookie?: never;
        };
        requestBody?: {
            content: {
                "application/json": components["schemas"]["Empty"];
            };
        };
        responses: {
            /** @description As it is now. Repeating the request changes nothing. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["DepartureRun"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getDeparturePassengers: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A departure_id. */
                id: components["parameters"]["DepartureId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description In the order of the chart. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["DeparturePassengers"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            503: components["responses"]["Unavailable"];
        };
    };
    setPlatform: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A departure_id. */
                id: components["parameters"]["DepartureId"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["SetPlatform"];
            };
        };
        responses: {
            /** @description As it is now. Repeating the request changes nothing. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["DepartureRun"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    releaseSeats: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A departure_id. */
                id: components["parameters"]["DepartureId"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["BlockSeats"];
            };
        };
        responses: {
            /** @description As it is now. Repeating the request changes nothing. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["DepartureRun"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    restockRun: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A departure_id. */
                id: components["parameters"]["DepartureId"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["RestockRun"];
            };
        };
        responses: {
            /** @description As it is now; passengers are moved or refunded next. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["DepartureRun"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    shiftRun: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A departure_id. */
                id: components["parameters"]["DepartureId"];
            };
            cookie?: never;
        };
        requestBody?: {
            content: {
                "application/json": {
                    /**
                     * Format: date-time
                     * @description When it leaves its first stop. All other times move as far.
                     */
                    departs_at: string;
                };
            };
        };
        responses: {
            /** @description It is in force. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SingleDeparture"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    shortenRun: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A departure_id. */
                id: components["parameters"]["DepartureId"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ShortenRun"];
            };
        };
        responses: {
            /** @description As it is now; passengers are moved or refunded next. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["DepartureRun"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listFailedPayments: {
        parameters: {
            query?: {
                /** @description `next_cursor` of the page before. */
                cursor?: string;
                /** @description Payments on a page. */
                limit?: number;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of them. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["FailedPayments"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listFormations: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Those of the timetable. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Formations"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
        };
    };
    listGrants: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Those in the parts of the operator that one may see. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Grants"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            503: components["responses"]["Unavailable"];
        };
    };
    giveRole: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewGrant"];
            };
        };
        responses: {
            /** @description It applies from their next request. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Grant"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    takeRole: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description `grant_id`. */
                id: number;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description It no longer applies from the next request. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            503: components["responses"]["Unavailable"];
        };
    };
    listJobs: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Its jobs. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Jobs"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
        };
    };
    pauseJob: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description As the list of jobs names it. */
                name: components["parameters"]["JobName"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The job. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Job"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
        };
    };
    resumeJob: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description As the list of jobs names it. */
                name: components["parameters"]["JobName"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The job. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Job"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
        };
    };
    runJob: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description As the list of jobs names it. */
                name: components["parameters"]["JobName"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The job. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Job"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
        };
    };
    listLetters: {
        parameters: {
            query?: {
                /** @description `next_cursor` of the page before. */
                cursor?: number;
                /** @description The maximum number of results. */
                limit?: number;
                /** @description Which ones. */
                status?: "failed" | "waiting" | "sent";
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of them. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["LettersPage"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    dropLetter: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A letter_id. An email whose content has been deleted cannot be resent. */
                id: components["parameters"]["LetterId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Deleted. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            503: components["responses"]["Unavailable"];
        };
    };
    retryLetter: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A letter_id. An email whose content has been deleted cannot be resent. */
                id: components["parameters"]["LetterId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The email is queued; the list shows the result. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            503: components["responses"]["Unavailable"];
        };
    };
    getLogbook: {
        parameters: {
            query?: {
                /** @description `next_cursor` of the page before. */
                cursor?: number;
                /** @description The maximum number of results. */
                limit?: number;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of it. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["LogbookPage"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getLogbookCheckpoint: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The checkpoint, as one line of text. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["LogbookCheckpoint"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            503: components["responses"]["Unavailable"];
        };
    };
    searchOrders: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["OrderSearch"];
            };
        };
        responses: {
            /** @description The matching orders, newest first. Passenger names are masked. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["OrderSearchResult"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listAnyOrders: {
        parameters: {
            query?: {
                /** @description Where the order was sold. */
                channel?: components["schemas"]["OrderChannel"];
                /** @description `next_cursor` of the previous page, with the same filters and sort. */
                cursor?: string;
                /** @description A `customer_id`. */
                customer?: string;
                /** @description Orders that have or had a ticket for this departure, or waited for one. */
                departure?: string;
                /** @description The first day of sale, in the operator's time zone. */
                from?: string;
                /** @description The page size. */
                limit?: number;
                /** @description A leading `-` sorts downwards. */
                sort?: "created_at" | "-created_at" | "total" | "-total";
                /** @description One order status, or several separated by commas. */
                status?: string;
                /** @description The last day of sale, inclusive. */
                until?: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of orders. Passenger names are masked. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["StaffOrdersPage"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getAnyOrder: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description An order_id. Another account's order looks like one that does not exist. */
                id: components["parameters"]["OrderId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Names as the buyer sees them, documents masked. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Order"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            503: components["responses"]["Unavailable"];
        };
    };
    resendConfirmation: {
        parameters: {
            query?: never;
            header: {
                /** @description 1 to 255 visible ASCII characters, such as a UUID. Use a new key for each request, and the same key for its retries. */
                "Idempotency-Key": components["parameters"]["IdempotencyKey"];
            };
            path: {
                /** @description An order_id. Another account's order looks like one that does not exist. */
                id: components["parameters"]["OrderId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The email is queued. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listOrderNotes: {
        parameters: {
            query?: {
                /** @description With `booking`, the answer covers all orders of this order's booking. */
                scope?: components["parameters"]["OrderScope"];
            };
            header?: never;
            path: {
                /** @description An order_id. Another account's order looks like one that does not exist. */
                id: components["parameters"]["OrderId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The notes, oldest first. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["OrderNotes"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    addOrderNote: {
        parameters: {
            query?: never;
            header: {
                /** @description 1 to 255 visible ASCII characters, such as a UUID. Use a new key for each request, and the same key for its retries. */
                "Idempotency-Key": components["parameters"]["IdempotencyKey"];
            };
            path: {
                /** @description An order_id. Another account's order looks like one that does not exist. */
                id: components["parameters"]["OrderId"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewOrderNote"];
            };
        };
        responses: {
            /** @description The note. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["OrderNote"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    deleteOrderNote: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description An order_id. Another account's order looks like one that does not exist. */
                id: components["parameters"]["OrderId"];
                /** @description A `note_id`. */
                n: number;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description It is deleted. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            503: components["responses"]["Unavailable"];
        };
    };
    getPassengers: {
        parameters: {
            query?: {
                /** @description With `booking`, the answer covers all orders of this order's booking. */
                scope?: components["parameters"]["OrderScope"];
            };
            header?: never;
            path: {
                /** @description An order_id. Another account's order looks like one that does not exist. */
                id: components["parameters"]["OrderId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The access is written to the audit log. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Passengers"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    takeCash: {
        parameters: {
            query?: never;
            header: {
                /** @description 1 to 255 visible ASCII characters, such as a UUID. Use a new key for each request, and the same key for its retries. */
                "Idempotency-Key": components["parameters"]["IdempotencyKey"];
            };
            path: {
                /** @description An order_id. Another account's order looks like one that does not exist. */
                id: components["parameters"]["OrderId"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewPayment"];
            };
        };
        responses: {
            /** @description The order, paid. */
            200: {
                headers: {
                    /** @description true when this is a replay of the first response */
                    "Idempotency-Replayed"?: "true";
                    /** @description The journal position that this response reflects; a later one on a replay. */
                    "X-Data-Seq"?: string;
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Order"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    waiveFee: {
        parameters: {
            query?: never;
            header: {
                /** @description 1 to 255 visible ASCII characters, such as a UUID. Use a new key for each request, and the same key for its retries. */
                "Idempotency-Key": components["parameters"]["IdempotencyKey"];
            };
            path: {
                /** @description An order_id. Another account's order looks like one that does not exist. */
                id: components["parameters"]["OrderId"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["Waiver"];
            };
        };
        responses: {
            /** @description The order. */
            200: {
                headers: {
                    /** @description true when this is a replay of the first response */
                    "Idempotency-Replayed"?: "true";
                    /** @description The journal position that this response reflects; a later one on a replay. */
                    "X-Data-Seq"?: string;
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Order"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getOrderTimeline: {
        parameters: {
            query?: {
                /** @description With `booking`, the answer covers all orders of this order's booking. */
                scope?: components["parameters"]["OrderScope"];
            };
            header?: never;
            path: {
                /** @description An order_id. Another account's order looks like one that does not exist. */
                id: components["parameters"]["OrderId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The timeline. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["OrderTimeline"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listPayouts: {
        parameters: {
            query?: {
                /** @description `next_cursor` of the page before. */
                cursor?: string;
                /** @description `next_reversals_cursor` of the page before. */
                reversals_cursor?: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of them. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Payouts"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    retryPayout: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A payout_id. */
                id: components["parameters"]["PayoutId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description It is tried within seconds. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            503: components["responses"]["Unavailable"];
        };
    };
    settlePayout: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A payout_id. */
                id: components["parameters"]["PayoutId"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    /** @description The caller has seen in the provider's dashboard that it has no such refund. Needed while `provider_state` is `unknown`. */
                    checked_at_provider?: boolean;
                    /** @description Of the receipt or the transfer. */
                    reference: string;
                };
            };
        };
        responses: {
            /** @description The refund is settled. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listPromoCodes: {
        parameters: {
            query?: {
                /** @description The size of the page. */
                limit?: number;
                /** @description How many codes to skip. */
                offset?: number;
                /** @description Only codes that contain this text. */
                q?: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description One page of them. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PromoCodePage"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    createPromoCode: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewPromoCode"];
            };
        };
        responses: {
            /** @description The code. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PromoCode"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    editPromoCode: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description The code. */
                id: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["PromoTerms"];
            };
        };
        responses: {
            /** @description The code. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PromoCode"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    disablePromoCode: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description The code. */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The code. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PromoCode"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            503: components["responses"]["Unavailable"];
        };
    };
    enablePromoCode: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description The code. */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The code. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PromoCode"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            503: components["responses"]["Unavailable"];
        };
    };
    listReportSchedules: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description All schedules, oldest first. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ReportSchedules"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            503: components["responses"]["Unavailable"];
        };
    };
    putReportSchedule: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description Chosen by the client when it creates the schedule. */
                id: components["parameters"]["ReportScheduleId"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewReportSchedule"];
            };
        };
        responses: {
            /** @description The schedule. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ReportSchedule"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    deleteReportSchedule: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description Chosen by the client when it creates the schedule. */
                id: components["parameters"]["ReportScheduleId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description It is deleted. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            503: components["responses"]["Unavailable"];
        };
    };
    sendScheduledReport: {
        parameters: {
            query?: never;
            header: {
                /** @description 1 to 255 visible ASCII characters, such as a UUID. Use a new key for each request, and the same key for its retries. */
                "Idempotency-Key": components["parameters"]["IdempotencyKey"];
            };
            path: {
                /** @description Chosen by the client when it creates the schedule. */
                id: components["parameters"]["ReportScheduleId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The emails are queued durably. */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ReportDays"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            503: components["responses"]["Unavailable"];
        };
    };
    getChannelsReport: {
        parameters: {
            query?: {
                /** @description What a row stands for. */
                by?: "channel" | "method";
                /** @description A comma-separated list of `web`, `counter` and `agency`. */
                channel?: components["parameters"]["ReportChannel"];
                /** @description The code of a class. */
                class?: components["parameters"]["ReportClass"];
                /** @description The currency to report; currencies are never added up. Default: that of the catalog or, if only others were sold in the range, the first of `currencies`. */
                currency?: components["parameters"]["ReportCurrency"];
                /** @description `next_cursor` of the previous page. Paging ends after 10,000 rows. */
                cursor?: components["parameters"]["ReportCursor"];
                /** @description A file has the first 10,000 rows, whatever `cursor` and `limit` are, and then one row for all others. */
                format?: components["parameters"]["ReportFormat"];
                /** @description The first day, in the operator's time zone. Default: 29 days before `until`; for segment-load, today. */
                from?: components["parameters"]["ReportFrom"];
                /** @description The language of a file. */
                lang?: components["parameters"]["ReportLanguage"];
                /** @description The most rows on a page. */
                limit?: components["parameters"]["ReportLimit"];
                /** @description A comma-separated list of `sandbox`, `alipay`, `wechat_pay`, `stripe`, `counter` (cash), `balance` and `agency_prepaid`. */
                method?: components["parameters"]["ReportMethod"];
                /** @description The length of the periods. Weeks begin on Monday. The first and the last period are cut to the range. */
                period?: components["parameters"]["ReportPeriod"];
                /** @description Any of `columns`. A leading `-` sorts descending. */
                sort?: string;
                /** @description The last day, inclusive. The range has at most 732 days. Default: today; for segment-load, 29 days after `from`. */
                until?: components["parameters"]["ReportUntil"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The report. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Report"];
                    "application/pdf": string;
                    "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet": string;
                    "text/csv": string;
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getOriginDestinationReport: {
        parameters: {
            query?: {
                /** @description The currency to report; currencies are never added up. Default: that of the catalog or, if only others were sold in the range, the first of `currencies`. */
                currency?: components["parameters"]["ReportCurrency"];
                /** @description `next_cursor` of the previous page. Paging ends after 10,000 rows. */
                cursor?: components["parameters"]["ReportCursor"];
                /** @description A station or city, by code or name. With it, `series` is empty. */
                destination?: components["parameters"]["ReportDestination"];
                /** @description A file has the first 10,000 rows, whatever `cursor` and `limit` are, and then one row for all others. */
                format?: components["parameters"]["ReportFormat"];
                /** @description The first day, in the operator's time zone. Default: 29 days before `until`; for segment-load, today. */
                from?: components["parameters"]["ReportFrom"];
                /** @description The language of a file. */
                lang?: components["parameters"]["ReportLanguage"];
                /** @description The most rows on a page. */
                limit?: components["parameters"]["ReportLimit"];
                /** @description A station or city, by code or name. With it, `series` is empty. */
                origin?: components["parameters"]["ReportOrigin"];
                /** @description The length of the periods. Weeks begin on Monday. The first and the last period are cut to the range. */
                period?: components["parameters"]["ReportPeriod"];
                /** @description `tickets` (the default, descending), `refunded_tickets` or `revenue`. A leading `-` sorts descending. */
                sort?: string;
                /** @description The last day, inclusive. The range has at most 732 days. Default: today; for segment-load, 29 days after `from`. */
                until?: components["parameters"]["ReportUntil"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The report. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Report"];
                    "application/pdf": string;
                    "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet": string;
                    "text/csv": string;
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getRefundsReport: {
        parameters: {
            query?: {
                /** @description What a row stands for. */
                by?: "period" | "cause" | "class" | "channel" | "method";
                /** @description A comma-separated list of `web`, `counter` and `agency`. */
                channel?: components["parameters"]["ReportChannel"];
                /** @description The code of a class. */
                class?: components["parameters"]["ReportClass"];
                /** @description The currency to report; currencies are never added up. Default: that of the catalog or, if only others were sold in the range, the first of `currencies`. */
                currency?: components["parameters"]["ReportCurrency"];
                /** @description `next_cursor` of the previous page. Paging ends after 10,000 rows. */
                cursor?: components["parameters"]["ReportCursor"];
                /** @description A file has the first 10,000 rows, whatever `cursor` and `limit` are, and then one row for all others. */
                format?: components["parameters"]["ReportFormat"];
                /** @description The first day, in the operator's time zone. Default: 29 days before `until`; for segment-load, today. */
                from?: components["parameters"]["ReportFrom"];
                /** @description The language of a file. */
                lang?: components["parameters"]["ReportLanguage"];
                /** @description The most rows on a page. */
                limit?: components["parameters"]["ReportLimit"];
                /** @description A comma-separated list of `sandbox`, `alipay`, `wechat_pay`, `stripe`, `counter` (cash), `balance` and `agency_prepaid`. */
                method?: components["parameters"]["ReportMethod"];
                /** @description The length of the periods. Weeks begin on Monday. The first and the last period are cut to the range. */
                period?: components["parameters"]["ReportPeriod"];
                /** @description Any of `columns`. A leading `-` sorts descending. */
                sort?: string;
                /** @description The last day, inclusive. The range has at most 732 days. Default: today; for segment-load, 29 days after `from`. */
                until?: components["parameters"]["ReportUntil"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The report. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Report"];
                    "application/pdf": string;
                    "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet": string;
                    "text/csv": string;
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getRevenueReport: {
        parameters: {
            query?: {
                /** @description What a row stands for. */
                by?: "period" | "class" | "channel" | "method";
                /** @description A comma-separated list of `web`, `counter` and `agency`. */
                channel?: components["parameters"]["ReportChannel"];
                /** @description The code of a class. */
                class?: components["parameters"]["ReportClass"];
                /** @description The currency to report; currencies are never added up. Default: that of the catalog or, if only others were sold in the range, the first of `currencies`. */
                currency?: components["parameters"]["ReportCurrency"];
                /** @description `next_cursor` of the previous page. Paging ends after 10,000 rows. */
                cursor?: components["parameters"]["ReportCursor"];
                /** @description A file has the first 10,000 rows, whatever `cursor` and `limit` are, and then one row for all others. */
                format?: components["parameters"]["ReportFormat"];
                /** @description The first day, in the operator's time zone. Default: 29 days before `until`; for segment-load, today. */
                from?: components["parameters"]["ReportFrom"];
                /** @description The language of a file. */
                lang?: components["parameters"]["ReportLanguage"];
                /** @description The most rows on a page. */
                limit?: components["parameters"]["ReportLimit"];
                /** @description A comma-separated list of `sandbox`, `alipay`, `wechat_pay`, `stripe`, `counter` (cash), `balance` and `agency_prepaid`. */
                method?: components["parameters"]["ReportMethod"];
                /** @description The length of the periods. Weeks begin on Monday. The first and the last period are cut to the range. */
                period?: components["parameters"]["ReportPeriod"];
                /** @description Any of `columns`. A leading `-` sorts descending. */
                sort?: string;
                /** @description The last day, inclusive. The range has at most 732 days. Default: today; for segment-load, 29 days after `from`. */
                until?: components["parameters"]["ReportUntil"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The report. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Report"];
                    "application/pdf": string;
                    "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet": string;
                    "text/csv": string;
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getSalesReport: {
        parameters: {
            query?: {
                /** @description What a row stands for. */
                by?: "period" | "class" | "train" | "channel" | "method";
                /** @description A comma-separated list of `web`, `counter` and `agency`. */
                channel?: components["parameters"]["ReportChannel"];
                /** @description The code of a class. */
                class?: components["parameters"]["ReportClass"];
                /** @description The currency to report; currencies are never added up. Default: that of the catalog or, if only others were sold in the range, the first of `currencies`. */
                currency?: components["parameters"]["ReportCurrency"];
                /** @description `next_cursor` of the previous page. Paging ends after 10,000 rows. */
                cursor?: components["parameters"]["ReportCursor"];
                /** @description A file has the first 10,000 rows, whatever `cursor` and `limit` are, and then one row for all others. */
                format?: components["parameters"]["ReportFormat"];
                /** @description The first day, in the operator's time zone. Default: 29 days before `until`; for segment-load, today. */
                from?: components["parameters"]["ReportFrom"];
                /** @description The language of a file. */
                lang?: components["parameters"]["ReportLanguage"];
                /** @description The most rows on a page. */
                limit?: components["parameters"]["ReportLimit"];
                /** @description A comma-separated list of `sandbox`, `alipay`, `wechat_pay`, `stripe`, `counter` (cash), `balance` and `agency_prepaid`. */
                method?: components["parameters"]["ReportMethod"];
                /** @description The length of the periods. Weeks begin on Monday. The first and the last period are cut to the range. */
                period?: components["parameters"]["ReportPeriod"];
                /** @description Any of `columns`. A leading `-` sorts descending. */
                sort?: string;
                /** @description The last day, inclusive. The range has at most 732 days. Default: today; for segment-load, 29 days after `from`. */
                until?: components["parameters"]["ReportUntil"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The report. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Report"];
                    "application/pdf": string;
                    "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet": string;
                    "text/csv": string;
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getSegmentLoadReport: {
        parameters: {
            query?: {
                /** @description What a row stands for. */
                by?: "departure" | "period";
                /** @description With `departure`: the code of a class. */
                class?: string;
                /** @description `next_cursor` of the previous page. Paging ends after 10,000 rows. */
                cursor?: components["parameters"]["ReportCursor"];
                /** @description The id of a departure. */
                departure?: string;
                /** @description A file has the first 10,000 rows, whatever `cursor` and `limit` are, and then one row for all others. */
                format?: components["parameters"]["ReportFormat"];
                /** @description The first day, in the operator's time zone. Default: 29 days before `until`; for segment-load, today. */
                from?: components["parameters"]["ReportFrom"];
                /** @description The language of a file. */
                lang?: components["parameters"]["ReportLanguage"];
                /** @description The most rows on a page. */
                limit?: components["parameters"]["ReportLimit"];
                /** @description The length of the periods. Weeks begin on Monday. The first and the last period are cut to the range. */
                period?: components["parameters"]["ReportPeriod"];
                /** @description For departures `peak_permille` (the default, descending) or `load_permille`; otherwise any of `columns`. A leading `-` sorts descending. */
                sort?: string;
                /** @description A train number. */
                train?: string;
                /** @description The last day, inclusive. The range has at most 732 days. Default: today; for segment-load, 29 days after `from`. */
                until?: components["parameters"]["ReportUntil"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The report. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Report"];
                    "application/pdf": string;
                    "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet": string;
                    "text/csv": string;
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getTaxReport: {
        parameters: {
            query?: {
                /** @description The currency to report; currencies are never added up. Default: that of the catalog or, if only others were sold in the range, the first of `currencies`. */
                currency?: components["parameters"]["ReportCurrency"];
                /** @description `next_cursor` of the previous page. Paging ends after 10,000 rows. */
                cursor?: components["parameters"]["ReportCursor"];
                /** @description A file has the first 10,000 rows, whatever `cursor` and `limit` are, and then one row for all others. */
                format?: components["parameters"]["ReportFormat"];
                /** @description The first day, in the operator's time zone. Default: 29 days before `until`; for segment-load, today. */
                from?: components["parameters"]["ReportFrom"];
                /** @description The language of a file. */
                lang?: components["parameters"]["ReportLanguage"];
                /** @description The most rows on a page. */
                limit?: components["parameters"]["ReportLimit"];
                /** @description A comma-separated list of `sandbox`, `alipay`, `wechat_pay`, `stripe`, `counter` (cash), `balance` and `agency_prepaid`. */
                method?: components["parameters"]["ReportMethod"];
                /** @description The length of the periods. Weeks begin on Monday. The first and the last period are cut to the range. */
                period?: components["parameters"]["ReportPeriod"];
                /** @description Any of `columns`. A leading `-` sorts descending. */
                sort?: string;
                /** @description The last day, inclusive. The range has at most 732 days. Default: today; for segment-load, 29 days after `from`. */
                until?: components["parameters"]["ReportUntil"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The report. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Report"];
                    "application/pdf": string;
                    "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet": string;
                    "text/csv": string;
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getUnmetDemandReport: {
        parameters: {
            query?: {
                /** @description What a row stands for. */
                by?: "pair" | "period";
                /** @description `next_cursor` of the previous page. Paging ends after 10,000 rows. */
                cursor?: components["parameters"]["ReportCursor"];
                /** @description A station or city, by code or name. With it, `series` is empty. */
                destination?: components["parameters"]["ReportDestination"];
                /** @description A file has the first 10,000 rows, whatever `cursor` and `limit` are, and then one row for all others. */
                format?: components["parameters"]["ReportFormat"];
                /** @description The first day, in the operator's time zone. Default: 29 days before `until`; for segment-load, today. */
                from?: components["parameters"]["ReportFrom"];
                /** @description The language of a file. */
                lang?: components["parameters"]["ReportLanguage"];
                /** @description The most rows on a page. */
                limit?: components["parameters"]["ReportLimit"];
                /** @description A station or city, by code or name. With it, `series` is empty. */
                origin?: components["parameters"]["ReportOrigin"];
                /** @description The length of the periods. Weeks begin on Monday. The first and the last period are cut to the range. */
                period?: components["parameters"]["ReportPeriod"];
                /** @description For pairs `unmet` (the default, descending), `requested` or `waiting`; otherwise any of `columns`. A leading `-` sorts descending. */
                sort?: string;
                /** @description The last day, inclusive. The range has at most 732 days. Default: today; for segment-load, 29 days after `from`. */
                until?: components["parameters"]["ReportUntil"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The report. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Report"];
                    "application/pdf": string;
                    "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet": string;
                    "text/csv": string;
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listRoles: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description By name. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Roles"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
        };
    };
    putRole: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description 2 to 32 of a-z, 0-9 and `-`. */
                name: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewRole"];
            };
        };
        responses: {
            /** @description As it is now. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Role"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    deleteRole: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description One that the operator made. */
                name: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            503: components["responses"]["Unavailable"];
        };
    };
    announceSale: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewSale"];
            };
        };
        responses: {
            /** @description It is announced. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Sale"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    endSale: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description The ID of an on-sale event with a waiting room. */
                id: components["parameters"]["SaleId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The sale as it is now. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Sale"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            503: components["responses"]["Unavailable"];
        };
    };
    changeSalePace: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description The ID of an on-sale event with a waiting room. */
                id: components["parameters"]["SaleId"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["SalePace"];
            };
        };
        responses: {
            /** @description The sale as it is now. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Sale"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listServiceFailures: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description One entry for each service, operation and reason since the server started, the most recent first. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        failures: components["schemas"]["ServiceFailure"][];
                    };
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
        };
    };
    listShifts: {
        parameters: {
            query?: {
                /** @description Only the shifts of this account id. */
                clerk?: string;
                /** @description `next_cursor` of the page before. */
                cursor?: string;
                /** @description Opened on or after this day. */
                from?: string;
                /** @description Page size. */
                limit?: number;
                /** @description Order of the list. */
                sort?: "opened_at" | "-opened_at";
                /** @description Only open or only closed shifts. */
                status?: "open" | "closed";
                /** @description Opened on or before this day. */
                until?: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of shifts. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Shifts"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    openShift: {
        parameters: {
            query?: never;
            header: {
                /** @description 1 to 255 visible ASCII characters, such as a UUID. Use a new key for each request, and the same key for its retries. */
                "Idempotency-Key": components["parameters"]["IdempotencyKey"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewShift"];
            };
        };
        responses: {
            /** @description The shift. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Shift"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getShift: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description The id of a cash shift. */
                id: components["parameters"]["ShiftId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The shift. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Shift"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            503: components["responses"]["Unavailable"];
        };
    };
    closeShift: {
        parameters: {
            query?: never;
            header: {
                /** @description 1 to 255 visible ASCII characters, such as a UUID. Use a new key for each request, and the same key for its retries. */
                "Idempotency-Key": components["parameters"]["IdempotencyKey"];
            };
            path: {
                /** @description The id of a cash shift. */
                id: components["parameters"]["ShiftId"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ShiftClosing"];
            };
        };
        responses: {
            /** @description The shift, with its difference. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Shift"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    closeAnyShift: {
        parameters: {
            query?: never;
            header: {
                /** @description 1 to 255 visible ASCII characters, such as a UUID. Use a new key for each request, and the same key for its retries. */
                "Idempotency-Key": components["parameters"]["IdempotencyKey"];
            };
            path: {
                /** @description The id of a cash shift. */
                id: components["parameters"]["ShiftId"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ShiftClosing"];
            };
        };
        responses: {
            /** @description The shift, with its difference. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Shift"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listShiftMovements: {
        parameters: {
            query?: {
                /** @description `next_cursor` of the page before. */
                cursor?: string;
                /** @description Page size. */
                limit?: number;
            };
            header?: never;
            path: {
                /** @description The id of a cash shift. */
                id: components["parameters"]["ShiftId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of movements, newest first. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["CashMovements"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    printShiftReport: {
        parameters: {
            query?: {
                /** @description Language of the document. */
                lang?: "zh" | "en";
                /** @description A4 sheets, or an 80 mm roll. */
                paper?: "a4" | "roll";
            };
            header?: never;
            path: {
                /** @description The id of a cash shift. */
                id: components["parameters"]["ShiftId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The PDF. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/pdf": string;
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    changeShopAppearance: {
        parameters: {
            query?: never;
            header?: {
                /** @description The ETag that was read. Required to change or delete what exists. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ShopAppearanceChange"];
            };
        };
        responses: {
            /** @description The new appearance. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ShopAppearance"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            412: components["responses"]["PreconditionFailed"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            428: components["responses"]["PreconditionRequired"];
            503: components["responses"]["Unavailable"];
        };
    };
    putShopPage: {
        parameters: {
            query?: never;
            header?: {
                /** @description The ETag that was read. Required to change or delete what exists. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path: {
                /** @description `terms`, `privacy-notice`, or the slug of a help page. */
                name: components["parameters"]["ShopPageSlug"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewShopPage"];
            };
        };
        responses: {
            /** @description The page. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ShopPage"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            412: components["responses"]["PreconditionFailed"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            428: components["responses"]["PreconditionRequired"];
            503: components["responses"]["Unavailable"];
        };
    };
    deleteShopPage: {
        parameters: {
            query?: never;
            header?: {
                /** @description The ETag that was read. Required to change or delete what exists. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path: {
                /** @description `terms`, `privacy-notice`, or the slug of a help page. */
                name: components["parameters"]["ShopPageSlug"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description It is deleted. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            412: components["responses"]["PreconditionFailed"];
            428: components["responses"]["PreconditionRequired"];
            503: components["responses"]["Unavailable"];
        };
    };
    previewShopPalette: {
        parameters: {
            query?: {
                /** @description A hex value. Default: the shop's default colour. */
                color?: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ShopPalette"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    searchTrains: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["TrainSearch"];
            };
        };
        responses: {
            /** @description The matching trains. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["TrainSearchResult"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listWatched: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The highest risk scores first, at most 100. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["WatchedAccounts"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            503: components["responses"]["Unavailable"];
        };
    };
    excuseAccount: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description `account_id` of the list. */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The flag is cleared. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            503: components["responses"]["Unavailable"];
        };
    };
    replayCallbacks: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AgencyReplayWish"];
            };
        };
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyReplay"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listCallbacks: {
        parameters: {
            query?: {
                /** @description The `next` of the page before. */
                before?: string;
                /** @description The maximum number of results. */
                limit?: number;
                /** @description Only those that match. */
                state?: "waiting" | "delivered" | "given_up" | "stopped";
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyCallbacks"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getCallback: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A task_id. */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyCallback"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    replayCallback: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A task_id. */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listCalls: {
        parameters: {
            query?: {
                /** @description The `next` of the page before. */
                before?: string;
                /** @description From this time on. */
                from?: string;
                /** @description A key_id. */
                key?: string;
                /** @description The maximum number of results. */
                limit?: number;
                /** @description The end of the path, such as `book_pnr`. */
                operation?: string;
                /** @description Only those that were accepted, or refused. */
                outcome?: "ok" | "refused";
                /** @description The caller's requestId. */
                request_id?: string;
                /** @description Before this time. */
                until?: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyCalls"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listDays: {
        parameters: {
            query: {
                /** @description The first day. */
                from: string;
                /** @description The last day. */
                until: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyDays"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listEndpoints: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyEndpoints"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    enableEndpoint: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AgencyEndpoint"];
            };
        };
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listEntries: {
        parameters: {
            query?: {
                /** @description The `next` of the page before. */
                before?: string;
                /** @description Then or later. */
                from?: string;
                /** @description The maximum number of results. */
                limit?: number;
                /** @description Only entries of tasks that ended at this terminal (a terminal_id). Holds are left out. */
                terminal?: string;
                /** @description Only entries of tasks of this type. */
                type?: "query_av" | "book_pnr" | "extract_pnr" | "cancel_passenger" | "cancel_pnr" | "issue_ticket" | "extract_ticket_no" | "authorize_pnr";
                /** @description Before. */
                until?: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyEntries"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    watchTasks: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A stream. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/event-stream": string;
                };
            };
            401: components["responses"]["Unauthenticated"];
            503: components["responses"]["Unavailable"];
        };
    };
    exportTable: {
        parameters: {
            query: {
                /** @description Of `figures`: group by any of hour, day, week (from Monday), month, user, terminal, office, type, source, outcome, separated by commas. */
                by?: string;
                /** @description What kind of file. */
                format: "csv" | "xlsx" | "pdf";
                /** @description Of `statement` and `reconciliation` the first day (`2026-12-01`), and needed; else a time: then or later. */
                from?: string;
                /** @description Of `funds`: only those. */
                kind?: string;
                /** @description Language of the file. */
                lang?: "zh" | "en";
                /** @description Of `tasks` and `figures`: only those. */
                office?: string;
                /** @description Of `figures`: only tasks that ended in this state. */
                outcome?: "DONE" | "FAILED" | "CANCELLED" | "EXPIRED";
                /** @description Of `tasks`: only the parts of this task. */
                part_of?: string;
                /** @description Of `tasks`: only those. */
                pnr?: string;
                /** @description Of `tasks`: only those. */
                request_id?: string;
                /** @description Of `tasks` as CSV or XLSX: add the columns Result and Error. Needs the permission to download a task's result. */
                results?: boolean;
                /** @description Of `tasks`: only those. */
                source?: "page" | "api" | "schedule" | "host";
                /** @description Of `tasks`: only those. */
                state?: "PENDING" | "ASSIGNED" | "RUNNING" | "RETRY_WAIT" | "UNCERTAIN" | "MANUAL" | "DONE" | "FAILED" | "CANCELLED" | "EXPIRED";
                /** @description Of `tasks`: several states with commas. */
                states?: string;
                /** @description Of `tasks` and `figures`: only those. */
                terminal?: string;
                /** @description Of `tasks` and `figures`: only those. */
                type?: "query_av" | "book_pnr" | "extract_pnr" | "cancel_passenger" | "cancel_pnr" | "issue_ticket" | "extract_ticket_no" | "authorize_pnr";
                /** @description Likewise the last day, which belongs to it; or a time: before. */
                until?: string;
                /** @description Of `figures`: the IANA time zone of hours, days, weeks and months, such as `Asia/Shanghai`. Default: UTC+8. */
                zone?: string;
            };
            header?: never;
            path: {
                /** @description `statement` (each change of an account, with its balance), `reconciliation` (what each request cost, by which entries), `funds`, `tasks` or `figures`. */
                name: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The file. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/pdf": string;
                    "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet": string;
                    "text/csv": string;
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            429: components["responses"]["TooManyAttempts"];
            503: components["responses"]["Unavailable"];
        };
    };
    listFunds: {
        parameters: {
            query?: {
                /** @description The `next` of the page before. */
                before?: string;
                /** @description Then or later. */
                from?: string;
                /** @description Only those that match. */
                kind?: string;
                /** @description The maximum number of results. */
                limit?: number;
                /** @description Before. */
                until?: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyFunds"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listKeys: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyKeys"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    addKey: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AgencyKeyWish"];
            };
        };
        responses: {
            /** @description Done. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["NewAgencyKey"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    changeKey: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A key_id. */
                id: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AgencyKeyWish"];
            };
        };
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyKey"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    dropKey: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A key_id. */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    renewSecret: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A key_id. */
                id: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AgencySecretWish"];
            };
        };
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencySecret"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    testCallback: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A key_id. */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: {
            content: {
                "application/json": components["schemas"]["AgencyCallbackTestRequest"];
            };
        };
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyCallbackTest"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            429: components["responses"]["TooManyAttempts"];
            503: components["responses"]["Unavailable"];
        };
    };
    getMembership: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyMembership"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    joinAgencies: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: {
            content: {
                "application/json": components["schemas"]["AgencyJoining"];
            };
        };
        responses: {
            /** @description Done. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyMembership"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getNoticePreferences: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyNoticePreferences"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    setNoticePreferences: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AgencyNoticePreferenceChanges"];
            };
        };
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyNoticePreferences"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listTaskNotices: {
        parameters: {
            query?: {
                /** @description The `next` of the page before. */
                before?: string;
                /** @description The maximum number of results. */
                limit?: number;
                /** @description Only those that I have not read. */
                unread?: boolean;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyNotices"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    readTaskNotices: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AgencyNoticesRead"];
            };
        };
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyNoticesLeft"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listOwnOperations: {
        parameters: {
            query?: {
                /** @description The `next` of the previous page. */
                before?: string;
                /** @description From this time on. */
                from?: string;
                /** @description The page size. */
                limit?: number;
                /** @description Only those that were accepted, or refused. */
                outcome?: "ok" | "refused";
                /** @description Before this time. */
                until?: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyOperations"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getPriceList: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyPriceList"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listSchedules: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencySchedules"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    addSchedule: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AgencyScheduleWish"];
            };
        };
        responses: {
            /** @description Done. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencySchedule"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    changeSchedule: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A schedule_id. */
                id: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AgencyScheduleWish"];
            };
        };
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencySchedule"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    dropSchedule: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A schedule_id. */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    checkSignature: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["SignedRequest"];
            };
        };
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignatureCheck"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getStatistics: {
        parameters: {
            query?: {
                /** @description Group by any of hour, day, week (from Monday), month, user, terminal, office, type, source, outcome, separated by commas. */
                by?: string;
                /** @description Then or later. */
                from?: string;
                /** @description Only what was done there. */
                office?: string;
                /** @description Only tasks that ended in this state. */
                outcome?: "DONE" | "FAILED" | "CANCELLED" | "EXPIRED";
                /** @description Only what this terminal did (a terminal_id). */
                terminal?: string;
                /** @description Only tasks of this type. */
                type?: "query_av" | "book_pnr" | "extract_pnr" | "cancel_passenger" | "cancel_pnr" | "issue_ticket" | "extract_ticket_no" | "authorize_pnr";
                /** @description Before. */
                until?: string;
                /** @description The IANA time zone of hours, days, weeks and months, such as `Asia/Shanghai`. Default: UTC+8. */
                zone?: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyStatistics"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getTaskDashboard: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The summary. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyDashboard"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    runTaskBatch: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AgencyTaskBatch"];
            };
        };
        responses: {
            /** @description A result for each task. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyTaskBatchResults"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listOwnTerminalEvents: {
        parameters: {
            query?: {
                /** @description The `next` of the previous page. */
                before?: string;
                /** @description From this time on. */
                from?: string;
                /** @description The page size. */
                limit?: number;
                /** @description An office number. */
                office?: string;
                /** @description A terminal_id. */
                terminal?: string;
                /** @description Before this time. */
                until?: string;
                /** @description One kind of change. */
                what?: "changed" | "online" | "offline";
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyTerminalEvents"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listTopUps: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyTopUps"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    createTopUp: {
        parameters: {
            query?: never;
            header: {
                /** @description 1 to 255 visible ASCII characters, such as a UUID. Use a new key for each request, and the same key for its retries. */
                "Idempotency-Key": components["parameters"]["IdempotencyKey"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewAgencyTopUp"];
            };
        };
        responses: {
            /** @description The top-up, and where to pay it. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyTopUp"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            502: components["responses"]["ProviderFailed"];
            503: components["responses"]["Unavailable"];
        };
    };
    getTopUp: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A top_up_id. */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyTopUp"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    enrolTerminal: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["TerminalRequest"];
            };
        };
        responses: {
            /** @description Done, where `code` is 0. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignedAnswer"];
                };
            };
            /** @description Refused: `code` says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignedAnswer"];
                };
            };
        };
    };
    takeHeartbeat: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["TerminalRequest"];
            };
        };
        responses: {
            /** @description Done, where `code` is 0. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignedAnswer"];
                };
            };
            /** @description Refused: `code` says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignedAnswer"];
                };
            };
        };
    };
    typeAsTerminal: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["HostCommand"];
            };
        };
        responses: {
            /** @description Done, where `code` is 0. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignedAnswer"];
                };
            };
            /** @description Refused: `code` says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignedAnswer"];
                };
            };
        };
    };
    registerTerminal: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["TerminalRequest"];
            };
        };
        responses: {
            /** @description Done, where `code` is 0. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignedAnswer"];
                };
            };
            /** @description Refused: `code` says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignedAnswer"];
                };
            };
        };
    };
    takeResultPart: {
        parameters: {
            query: {
                /** @description The lease. */
                lease: string;
                /** @description Where it begins. */
                offset?: string;
                /** @description Of the part, in hex. */
                sha256: string;
            };
            header?: never;
            path: {
                /** @description A task_id. */
                id: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/octet-stream": string;
            };
        };
        responses: {
            /** @description Done, where `code` is 0. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignedAnswer"];
                };
            };
            /** @description Refused: `code` says why. */
            default: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignedAnswer"];
                };
            };
        };
    };
    listAlerts: {
        parameters: {
            query?: {
                /** @description Local date of departure at `from`. */
                date?: string;
                /** @description Station code, or the whole name of a station or city, in any spelling that `/stations` takes. */
                from?: string;
                /** @description Station code, or the whole name of a station or city, in any spelling that `/stations` takes. */
                to?: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The alerts. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Alerts"];
                };
            };
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            422: components["responses"]["Unprocessable"];
            429: components["responses"]["TooManyAttempts"];
            503: components["responses"]["Unavailable"];
        };
    };
    getBalance: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description It pays for orders with the method `balance`. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Balance"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            503: components["responses"]["Unavailable"];
        };
    };
    listBookings: {
        parameters: {
            query?: {
                /** @description The `next_cursor` of the previous page of the same list. */
                cursor?: string;
                /** @description The most bookings on a page. A page may be shorter although another follows. */
                limit?: number;
                /** @description Which list. */
                when?: "upcoming" | "past";
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description One page. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Bookings"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getBooking: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description The reference or the id of any order of the booking. Another account's booking looks like one that does not exist. A reference finds the account's latest 10,000 orders. For staff, one that several bookings share is refused as `ambiguous_reference`. */
                reference: components["parameters"]["BookingReference"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The booking. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Booking"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            503: components["responses"]["Unavailable"];
        };
    };
    getBookingCalendar: {
        parameters: {
            query?: {
                /** @description Language of the file. */
                lang?: "zh" | "en";
            };
            header?: never;
            path: {
                /** @description The reference or the id of any order of the booking. Another account's booking looks like one that does not exist. A reference finds the account's latest 10,000 orders. For staff, one that several bookings share is refused as `ambiguous_reference`. */
                reference: components["parameters"]["BookingReference"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description iCalendar (RFC 5545), one event for each leg. An event keeps its UID through changes, and is cancelled when its leg is gone. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/calendar": string;
                };
            };
            401: components["responses"]["Unauthenticated"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    quoteBookingChange: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description The reference or the id of any order of the booking. Another account's booking looks like one that does not exist. A reference finds the account's latest 10,000 orders. For staff, one that several bookings share is refused as `ambiguous_reference`. */
                reference: components["parameters"]["BookingReference"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["BookingChange"];
            };
        };
        responses: {
            /** @description What it costs now. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Quote"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    changeBooking: {
        parameters: {
            query?: never;
            header: {
                /** @description The admission token, for an on-sale event with a waiting room. */
                Admission?: components["parameters"]["Admission"];
                /** @description 1 to 255 visible ASCII characters, such as a UUID. Use a new key for each request, and the same key for its retries. */
                "Idempotency-Key": components["parameters"]["IdempotencyKey"];
            };
            path: {
                /** @description The reference or the id of any order of the booking. Another account's booking looks like one that does not exist. A reference finds the account's latest 10,000 orders. For staff, one that several bookings share is refused as `ambiguous_reference`. */
                reference: components["parameters"]["BookingReference"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["BookingChange"];
            };
        };
        responses: {
            /** @description The new order: TICKETED, or RESERVED when something is to be paid. The old tickets stay valid until then. */
            201: {
                headers: {
                    /** @description true when this is a replay of the first response */
                    "Idempotency-Replayed"?: "true";
                    /** @description The journal position that this response reflects; a later one on a replay. */
                    "X-Data-Seq"?: string;
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Order"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listBookingInvoices: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description The reference or the id of any order of the booking. Another account's booking looks like one that does not exist. A reference finds the account's latest 10,000 orders. For staff, one that several bookings share is refused as `ambiguous_reference`. */
                reference: components["parameters"]["BookingReference"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Empty if none was requested. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["BookingInvoices"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            404: components["responses"]["NotFound"];
            503: components["responses"]["Unavailable"];
        };
    };
    issueBookingInvoices: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description The reference or the id of any order of the booking. Another account's booking looks like one that does not exist. A reference finds the account's latest 10,000 orders. For staff, one that several bookings share is refused as `ambiguous_reference`. */
                reference: components["parameters"]["BookingReference"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["InvoiceBuyer"];
            };
        };
        responses: {
            /** @description All invoices and credit notes of the booking. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["BookingInvoices"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getBookingInvoicesPdf: {
        parameters: {
            query?: {
                /** @description Only this one. */
                number?: string;
            };
            header?: never;
            path: {
                /** @description The reference or the id of any order of the booking. Another account's booking looks like one that does not exist. A reference finds the account's latest 10,000 orders. For staff, one that several bookings share is refused as `ambiguous_reference`. */
                reference: components["parameters"]["BookingReference"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A4, each on pages of its own. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/pdf": string;
                };
            };
            401: components["responses"]["Unauthenticated"];
            404: components["responses"]["NotFound"];
            503: components["responses"]["Unavailable"];
        };
    };
    listAlternatives: {
        parameters: {
            query?: {
                /** @description The local date of departure. Default: the journey's own day and the next. */
                date?: string;
                /** @description Another destination: a station's code or name, or a city. */
                to?: string;
            };
            header?: {
                /** @description The admission token, for an on-sale event with a waiting room. */
                Admission?: components["parameters"]["Admission"];
            };
            path: {
                /** @description A `journey_id` or any other ticket of that journey. */
                journey_id: string;
                /** @description The reference or the id of any order of the booking. Another account's booking looks like one that does not exist. A reference finds the account's latest 10,000 orders. For staff, one that several bookings share is refused as `ambiguous_reference`. */
                reference: components["parameters"]["BookingReference"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The routes, best first. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["JourneyAlternatives"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            422: components["responses"]["Unprocessable"];
            429: components["responses"]["TooManyAttempts"];
            503: components["responses"]["Unavailable"];
        };
    };
    quoteBookingRefund: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description The reference or the id of any order of the booking. Another account's booking looks like one that does not exist. A reference finds the account's latest 10,000 orders. For staff, one that several bookings share is refused as `ambiguous_reference`. */
                reference: components["parameters"]["BookingReference"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["BookingRefund"];
            };
        };
        responses: {
            /** @description What it costs now. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Quote"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    refundBooking: {
        parameters: {
            query?: never;
            header: {
                /** @description 1 to 255 visible ASCII characters, such as a UUID. Use a new key for each request, and the same key for its retries. */
                "Idempotency-Key": components["parameters"]["IdempotencyKey"];
            };
            path: {
                /** @description The reference or the id of any order of the booking. Another account's booking looks like one that does not exist. A reference finds the account's latest 10,000 orders. For staff, one that several bookings share is refused as `ambiguous_reference`. */
                reference: components["parameters"]["BookingReference"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["BookingRefund"];
            };
        };
        responses: {
            /** @description The order of the first ticket. */
            200: {
                headers: {
                    /** @description true when this is a replay of the first response */
                    "Idempotency-Replayed"?: "true";
                    /** @description The journal position that this response reflects; a later one on a replay. */
                    "X-Data-Seq"?: string;
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Order"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getBookingTicketsPdf: {
        parameters: {
            query?: {
                /** @description How the barcode is written, see docs/reference/barcode-format.md. */
                format?: "CP1" | "U2";
                /** @description Language of the file. */
                lang?: "zh" | "en";
            };
            header?: never;
            path: {
                /** @description The reference or the id of any order of the booking. Another account's booking looks like one that does not exist. A reference finds the account's latest 10,000 orders. For staff, one that several bookings share is refused as `ambiguous_reference`. */
                reference: components["parameters"]["BookingReference"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A4, in order of travel, each ticket with its barcode. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/pdf": string;
                };
            };
            401: components["responses"]["Unauthenticated"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    askForChallenge: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewChallenge"];
            };
        };
        responses: {
            /** @description The challenge. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Challenge"];
                };
            };
            400: components["responses"]["BadRequest"];
            404: components["responses"]["NotFound"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            429: components["responses"]["TooManyAttempts"];
            503: components["responses"]["Unavailable"];
        };
    };
    checkIn: {
        parameters: {
            query?: never;
            header: {
                /** @description 1 to 255 visible ASCII characters, such as a UUID. Use a new key for each request, and the same key for its retries. */
                "Idempotency-Key": components["parameters"]["IdempotencyKey"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["CheckIn"];
            };
        };
        responses: {
            /** @description They may board. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["BoardingTicket"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getDeparture: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A departure_id. */
                id: components["parameters"]["DepartureId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The departure. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Departure"];
                };
            };
            404: components["responses"]["NotFound"];
            429: components["responses"]["TooManyAttempts"];
        };
    };
    watchAvailability: {
        parameters: {
            query?: {
                /** @description Station code or name; left out: the first stop. */
                from?: string;
                /** @description Station code or name; left out: the last stop. */
                to?: string;
            };
            header?: never;
            path: {
                /** @description A departure_id. */
                id: components["parameters"]["DepartureId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A stream of `availability` events, at once and after each change, at most ten a second. The data of each is an AvailabilityEvent, its id the journal position. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/event-stream": components["schemas"]["AvailabilityEvent"];
                };
            };
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            422: components["responses"]["Unprocessable"];
            429: components["responses"]["TooManyAttempts"];
            503: components["responses"]["Unavailable"];
        };
    };
    getSeats: {
        parameters: {
            query: {
                /** @description Class code. */
                class: string;
                /** @description Station code or name; left out: the first stop. */
                from?: string;
                /** @description Station code or name; left out: the last stop. */
                to?: string;
            };
            header?: never;
            path: {
                /** @description A departure_id. */
                id: components["parameters"]["DepartureId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Every seat, free or taken. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SeatMap"];
                };
            };
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            422: components["responses"]["Unprocessable"];
            429: components["responses"]["TooManyAttempts"];
            503: components["responses"]["Unavailable"];
        };
    };
    getTerms: {
        parameters: {
            query?: {
                /** @description Station code or name. Default: the first stop. */
                from?: string;
                /** @description Up to 64 ticket prices in minor units, separated by commas. Each refund period then has the fee for these tickets. */
                prices?: string;
                /** @description The `created_at` of an existing order, whose rules are those of that day. Default: now. */
                sold_at?: string;
                /** @description Station code or name. Default: the last stop. */
                to?: string;
            };
            header?: never;
            path: {
                /** @description A departure_id. */
                id: components["parameters"]["DepartureId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The terms from now on. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["TicketTerms"];
                };
            };
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            422: components["responses"]["Unprocessable"];
            429: components["responses"]["TooManyAttempts"];
            503: components["responses"]["Unavailable"];
        };
    };
    beginDeviceSignIn: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Show the code and the number. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["DeviceSignIn"];
                };
            };
            429: components["responses"]["TooManyAttempts"];
            503: components["responses"]["Unavailable"];
        };
    };
    getDeviceSignIn: {
        parameters: {
            query?: {
                /** @description From the QR code of a program that can show nothing else. */
                code?: string;
            };
            header?: never;
            path: {
                /** @description The `sign_in_id` of the requesting device. */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description What is to be confirmed. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AskingDevice"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            404: components["responses"]["NotFound"];
            503: components["responses"]["Unavailable"];
        };
    };
    answerDeviceSignIn: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description The `sign_in_id` of the requesting device. */
                id: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["DeviceAnswer"];
            };
        };
        responses: {
            /** @description Answered. A wrong number is a refusal. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            404: components["responses"]["NotFound"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    watchDeviceSignIn: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description The `sign_in_id` of the requesting device. */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The stream. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/event-stream": string;
                };
            };
            404: components["responses"]["NotFound"];
            503: components["responses"]["Unavailable"];
        };
    };
    claimDeviceSignIn: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description The `sign_in_id` of the requesting device. */
                id: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["DeviceSecret"];
            };
        };
        responses: {
            /** @description Signed in. The session is returned only once. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Session"];
                };
            };
            /** @description Not answered yet. */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["NotAnswered"];
                };
            };
            400: components["responses"]["BadRequest"];
            404: components["responses"]["NotFound"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    nameDevice: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The device ID. Store it. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        device_id: string;
                    };
                };
            };
            404: components["responses"]["NotFound"];
            429: components["responses"]["TooManyAttempts"];
            503: components["responses"]["Unavailable"];
        };
    };
    confirmEmail: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["LetterProof"];
            };
        };
        responses: {
            /** @description The address is confirmed. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["BadRequest"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getTripUpdates: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A FeedMessage of GTFS Realtime 2.0. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/x-protobuf": string;
                };
            };
            429: components["responses"]["TooManyAttempts"];
            503: components["responses"]["Unavailable"];
        };
    };
    getGtfsFeed: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A zip archive, with an ETag. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/zip": string;
                };
            };
            /** @description The feed is the one that If-None-Match names. */
            304: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            429: components["responses"]["TooManyAttempts"];
            503: components["responses"]["Unavailable"];
        };
    };
    correctGuestEmail: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["GuestEmail"];
            };
        };
        responses: {
            /** @description The address is stored. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            429: components["responses"]["TooManyAttempts"];
            503: components["responses"]["Unavailable"];
        };
    };
    resendGuestLink: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["LostGuestLink"];
            };
        };
        responses: {
            /** @description Accepted. The response is the same whether or not there is such an order. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["BadRequest"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            429: components["responses"]["TooManyAttempts"];
            503: components["responses"]["Unavailable"];
        };
    };
    listGuestOrders: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["GuestToken"];
            };
        };
        responses: {
            /** @description The orders, newest first. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["GuestOrders"];
                };
            };
            400: components["responses"]["BadRequest"];
            403: components["responses"]["Forbidden"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            429: components["responses"]["TooManyAttempts"];
            503: components["responses"]["Unavailable"];
        };
    };
    beginGuestCheckout: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewGuest"];
            };
        };
        responses: {
            /** @description The guest's token. Keep it for retries: idempotency keys belong to one guest. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["GuestSession"];
                };
            };
            400: components["responses"]["BadRequest"];
            403: components["responses"]["Forbidden"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            429: components["responses"]["TooManyAttempts"];
            503: components["responses"]["Unavailable"];
        };
    };
    typeAtHost: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description The workplace: 1 to 32 letters, digits, - or _. */
                name: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["HostCommand"];
            };
        };
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["HostScreen"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    openHostSocket: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description The workplace: 1 to 32 letters, digits, - or _. */
                name: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The WebSocket is open. */
            101: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            /** @description bad_framing: this asks for no WebSocket (version 13). */
            400: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            503: components["responses"]["Unavailable"];
        };
    };
    findJourneys: {
        parameters: {
            query: {
                /** @description Only journeys that arrive at or before this local time. `date` is then the local date of arrival, so journeys that leave on earlier days are included. */
                arrive_by?: string;
                /**
                 * @description The maximum number of changes.
                 * @example 2
                 */
                changes?: number;
                /** @description Adds `child_price` beside each price. */
                child_prices?: boolean;
                /** @description Local date of departure at `from`; with `arrive_by`, of arrival at `to`. */
                date: string;
                /**
                 * @description Only journeys that leave at or after this local time. Not with `arrive_by`.
                 * @example 08:30
                 */
                depart_after?: string;
                /** @description Station code, or the whole name of a station or city, in any spelling that `/stations` takes. */
                from: string;
                /** @description Only journeys that leave at or after this instant, such as the arrival of the outward journey of a return trip. */
                not_before?: string;
                /**
                 * @description Only journeys on which every leg has a class with a fare and seats for all `passengers`.
                 * @example true
                 */
                only_available?: boolean;
                /**
                 * @description The number of passengers without lap infants, up to the limit for one order.
                 * @example 2
                 */
                passengers?: number;
                /**
                 * @description The sort order; ties go to the earlier departure. Price is that of the cheapest class with seats on each leg, and journeys without one come last.
                 * @example arrival
                 */
                sort?: "departure" | "arrival" | "duration" | "price" | "changes";
                /** @description Station code, or the whole name of a station or city, in any spelling that `/stations` takes. */
                to: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The journeys; may be empty. With only from, to and date, the response may be cached but must be revalidated (`Cache-Control: no-cache`). With any other parameter it has no ETag and must not be cached, because skipped trains may have seats again at any moment. */
            200: {
                headers: {
                    /** @description The ETag for If-None-Match. */
                    ETag?: string;
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Journeys"];
                };
            };
            /** @description Not changed since the ETag in If-None-Match. */
            304: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            422: components["responses"]["Unprocessable"];
            429: components["responses"]["TooManyAttempts"];
            503: components["responses"]["Unavailable"];
        };
    };
    getLowestFares: {
        parameters: {
            query: {
                /** @description Only journeys that arrive at or before this local time. `date` is then the local date of arrival, so journeys that leave on earlier days are included. */
                arrive_by?: string;
                /**
                 * @description The maximum number of changes.
                 * @example 2
                 */
                changes?: number;
                /** @description The first day: a local date of departure, or of arrival with `arrive_by`. */
                date: string;
                /**
                 * @description The number of days. At most 7 when `changes` is above 0.
                 * @example 3
                 */
                days?: number;
                /**
                 * @description Only journeys that leave at or after this local time. Not with `arrive_by`.
                 * @example 08:30
                 */
                depart_after?: string;
                /** @description Station code, or the whole name of a station or city, in any spelling that `/stations` takes. */
                from: string;
                /** @description Only journeys that leave at or after this instant, such as the arrival of the outward journey of a return trip. */
                not_before?: string;
                /**
                 * @description The number of passengers, up to the limit for one order.
                 * @example 2
                 */
                passengers?: number;
                /** @description Station code, or the whole name of a station or city, in any spelling that `/stations` takes. */
                to: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description One entry for each day, in order. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["LowestFares"];
                };
            };
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            422: components["responses"]["Unprocessable"];
            429: components["responses"]["TooManyAttempts"];
            503: components["responses"]["Unavailable"];
        };
    };
    getMe: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Its profile. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Me"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            503: components["responses"]["Unavailable"];
        };
    };
    changeMe: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["MeChange"];
            };
        };
        responses: {
            /** @description The profile as it is now. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Me"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getPersonalData: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Names and documents are unmasked. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PersonalData"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            503: components["responses"]["Unavailable"];
        };
    };
    askConfirmation: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: {
            content: {
                "application/json": components["schemas"]["EmailWish"];
            };
        };
        responses: {
            /** @description The email is queued. */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Receipt"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            429: components["responses"]["TooManyAttempts"];
            503: components["responses"]["Unavailable"];
        };
    };
    eraseAccount: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["Farewell"];
            };
        };
        responses: {
            /** @description The account, travellers, phone number and sessions are permanently deleted. Orders remain without names, and invoices are retained as the law requires. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            429: components["responses"]["TooManyAttempts"];
            503: components["responses"]["Unavailable"];
        };
    };
    listNotificationChannels: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The channels without their keys, and what kinds there are. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["NotificationChannels"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            503: components["responses"]["Unavailable"];
        };
    };
    addNotificationChannel: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewNotificationChannel"];
            };
        };
        responses: {
            /** @description The channel is active. Its settings are stored encrypted and are not shown again. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["NotificationChannel"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    removeNotificationChannel: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The channel and its keys are deleted. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            401: components["responses"]["Unauthenticated"];
            404: components["responses"]["NotFound"];
            503: components["responses"]["Unavailable"];
        };
    };
    testNotificationChannel: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The result, with the service's response. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ChannelReceipt"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["ChallengeRequired"];
            404: components["responses"]["NotFound"];
            429: components["responses"]["TooManyAttempts"];
            503: components["responses"]["Unavailable"];
        };
    };
    changePassword: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["PasswordChange"];
            };
        };
        responses: {
            /** @description Changed. All other sessions have ended, and a notification email is sent. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            429: components["responses"]["TooManyAttempts"];
            503: components["responses"]["Unavailable"];
        };
    };
    getPhone: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Null where there is none. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Phone"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            503: components["responses"]["Unavailable"];
        };
    };
    setPhone: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewPhone"];
            };
        };
        responses: {
            /** @description The number in E.164 form. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Phone"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    erasePhone: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Deleted. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Phone"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            503: components["responses"]["Unavailable"];
        };
    };
    enrolFactor: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["FactorEnrolment"];
            };
        };
        responses: {
            /** @description Recovery codes, shown only once. All other sessions have ended. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["RecoveryCodes"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            429: components["responses"]["TooManyAttempts"];
            503: components["responses"]["Unavailable"];
        };
    };
    removeFactor: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["FactorRemoval"];
            };
        };
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            429: components["responses"]["TooManyAttempts"];
            503: components["responses"]["Unavailable"];
        };
    };
    drawFactorSecret: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The secret is not stored: send it back to enrol it. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["FactorSecret"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            503: components["responses"]["Unavailable"];
        };
    };
    listTravellers: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Everyone the account has saved or booked for, each listed once. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Travellers"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            503: components["responses"]["Unavailable"];
        };
    };
    addTraveller: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewPassenger"];
            };
        };
        responses: {
            /** @description Saved. The same person is not added twice. `on_lap` is ignored. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["KnownTraveller"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    removeTraveller: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A traveller_id. */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Removed. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            401: components["responses"]["Unauthenticated"];
            404: components["responses"]["NotFound"];
            503: components["responses"]["Unavailable"];
        };
    };
    listNotices: {
        parameters: {
            query?: {
                /** @description From the page before. */
                cursor?: number;
                /** @description Notices on a page. */
                limit?: number;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description One page. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Notices"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listOwnOffices: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyOwnOffices"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            503: components["responses"]["Unavailable"];
        };
    };
    quoteOrder: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewOrder"];
            };
        };
        responses: {
            /** @description What it costs now. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["OrderQuote"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            429: components["responses"]["TooManyAttempts"];
            503: components["responses"]["Unavailable"];
        };
    };
    listOrders: {
        parameters: {
            query?: {
                /** @description From the page before. */
                cursor?: string;
                /** @description Orders on a page. */
                limit?: number;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description One page. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Orders"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    createOrder: {
        parameters: {
            query?: never;
            header: {
                /** @description The admission token, for an on-sale event with a waiting room. */
                Admission?: components["parameters"]["Admission"];
                /** @description 1 to 255 visible ASCII characters, such as a UUID. Use a new key for each request, and the same key for its retries. */
                "Idempotency-Key": components["parameters"]["IdempotencyKey"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewOrder"];
            };
        };
        responses: {
            /** @description Seats are held until `hold_expires_at`. */
            201: {
                headers: {
                    /** @description true when this is a replay of the first response */
                    "Idempotency-Replayed"?: "true";
                    /** @description The journal position that this response reflects; a later one on a replay. */
                    "X-Data-Seq"?: string;
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Order"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["ChallengeRequired"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            429: components["responses"]["TooManyAttempts"];
            503: components["responses"]["Unavailable"];
        };
    };
    getOrder: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description An order_id. Another account's order looks like one that does not exist. */
                id: components["parameters"]["OrderId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The order. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Order"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            404: components["responses"]["NotFound"];
            503: components["responses"]["Unavailable"];
        };
    };
    cancelOrder: {
        parameters: {
            query?: never;
            header: {
                /** @description 1 to 255 visible ASCII characters, such as a UUID. Use a new key for each request, and the same key for its retries. */
                "Idempotency-Key": components["parameters"]["IdempotencyKey"];
            };
            path: {
                /** @description An order_id. Another account's order looks like one that does not exist. */
                id: components["parameters"]["OrderId"];
            };
            cookie?: never;
        };
        requestBody?: {
            content: {
                "application/json": components["schemas"]["Empty"];
            };
        };
        responses: {
            /** @description The order, CANCELLED. */
            200: {
                headers: {
                    /** @description true when this is a replay of the first response */
                    "Idempotency-Replayed"?: "true";
                    /** @description The journal position that this response reflects; a later one on a replay. */
                    "X-Data-Seq"?: string;
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Order"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    quoteChange: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description An order_id. Another account's order looks like one that does not exist. */
                id: components["parameters"]["OrderId"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewChange"];
            };
        };
        responses: {
            /** @description What it costs now. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Quote"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    changeTickets: {
        parameters: {
            query?: never;
            header: {
                /** @description The admission token, for an on-sale event with a waiting room. */
                Admission?: components["parameters"]["Admission"];
                /** @description 1 to 255 visible ASCII characters, such as a UUID. Use a new key for each request, and the same key for its retries. */
                "Idempotency-Key": components["parameters"]["IdempotencyKey"];
            };
            path: {
                /** @description An order_id. Another account's order looks like one that does not exist. */
                id: components["parameters"]["OrderId"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewChange"];
            };
        };
        responses: {
            /** @description The new order: TICKETED, or RESERVED when something is to be paid; the old tickets stay good until it is. */
            201: {
                headers: {
                    /** @description true when this is a replay of the first response */
                    "Idempotency-Replayed"?: "true";
                    /** @description The journal position that this response reflects; a later one on a replay. */
                    "X-Data-Seq"?: string;
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Order"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getInvoices: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description An order_id. Another account's order looks like one that does not exist. */
                id: components["parameters"]["OrderId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description After a refund, the list includes a credit note. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Invoices"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            404: components["responses"]["NotFound"];
            503: components["responses"]["Unavailable"];
        };
    };
    makeOutInvoice: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description An order_id. Another account's order looks like one that does not exist. */
                id: components["parameters"]["OrderId"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["InvoiceBuyer"];
            };
        };
        responses: {
            /** @description All invoices and credit notes of the order, oldest first. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Invoices"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getInvoicePdf: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description An order_id. Another account's order looks like one that does not exist. */
                id: components["parameters"]["OrderId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A4, each on pages of its own. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/pdf": string;
                };
            };
            401: components["responses"]["Unauthenticated"];
            404: components["responses"]["NotFound"];
            503: components["responses"]["Unavailable"];
        };
    };
    getInvoiceData: {
        parameters: {
            query?: {
                /** @description Which one; without it the last invoice. */
                number?: string;
            };
            header?: never;
            path: {
                /** @description An order_id. Another account's order looks like one that does not exist. */
                id: components["parameters"]["OrderId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description EN 16931 in UBL 2.1: an Invoice or a CreditNote. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/xml": string;
                };
            };
            401: components["responses"]["Unauthenticated"];
            404: components["responses"]["NotFound"];
            503: components["responses"]["Unavailable"];
        };
    };
    getJourneyCalendar: {
        parameters: {
            query?: {
                /** @description Language of the page. */
                lang?: "zh" | "en";
            };
            header?: never;
            path: {
                /** @description An order_id. Another account's order looks like one that does not exist. */
                id: components["parameters"]["OrderId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description iCalendar (RFC 5545), with the events of its booking. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/calendar": string;
                };
            };
            401: components["responses"]["Unauthenticated"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    payOrder: {
        parameters: {
            query?: never;
            header: {
                /** @description 1 to 255 visible ASCII characters, such as a UUID. Use a new key for each request, and the same key for its retries. */
                "Idempotency-Key": components["parameters"]["IdempotencyKey"];
            };
            path: {
                /** @description An order_id. Another account's order looks like one that does not exist. */
                id: components["parameters"]["OrderId"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewPayment"];
            };
        };
        responses: {
            /** @description The order, paid. */
            200: {
                headers: {
                    /** @description true when this is a replay of the first response */
                    "Idempotency-Replayed"?: "true";
                    /** @description The journal position that this response reflects; a later one on a replay. */
                    "X-Data-Seq"?: string;
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Order"];
                };
            };
            /** @description The payment, and where the buyer makes it. */
            201: {
                headers: {
                    /** @description true when this is a replay of the first response */
                    "Idempotency-Replayed"?: "true";
                    /** @description The journal position that this response reflects; a later one on a replay. */
                    "X-Data-Seq"?: string;
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Payment"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            502: components["responses"]["ProviderFailed"];
            503: components["responses"]["Unavailable"];
        };
    };
    quoteRefund: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description An order_id. Another account's order looks like one that does not exist. */
                id: components["parameters"]["OrderId"];
            };
            cookie?: never;
        };
        requestBody?: {
            content: {
                "application/json": components["schemas"]["NewRefund"];
            };
        };
        responses: {
            /** @description What it costs now. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Quote"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    refundTickets: {
        parameters: {
            query?: never;
            header: {
                /** @description 1 to 255 visible ASCII characters, such as a UUID. Use a new key for each request, and the same key for its retries. */
                "Idempotency-Key": components["parameters"]["IdempotencyKey"];
            };
            path: {
                /** @description An order_id. Another account's order looks like one that does not exist. */
                id: components["parameters"]["OrderId"];
            };
            cookie?: never;
        };
        requestBody?: {
            content: {
                "application/json": components["schemas"]["NewRefund"];
            };
        };
        responses: {
            /** @description The order; REFUNDED once every ticket is. */
            200: {
                headers: {
                    /** @description true when this is a replay of the first response */
                    "Idempotency-Replayed"?: "true";
                    /** @description The journal position that this response reflects; a later one on a replay. */
                    "X-Data-Seq"?: string;
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Order"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getTicketsPdf: {
        parameters: {
            query?: {
                /** @description How the barcode is written, see docs/reference/barcode-format.md: `CP1`, or `U2` for gates that read the codes of European railways. */
                format?: "CP1" | "U2";
                /** @description Language of the page. */
                lang?: "zh" | "en";
            };
            header?: never;
            path: {
                /** @description An order_id. Another account's order looks like one that does not exist. */
                id: components["parameters"]["OrderId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A4, three tickets to a page, each with its barcode. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/pdf": string;
                };
            };
            401: components["responses"]["Unauthenticated"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getTicketAztec: {
        parameters: {
            query?: {
                /** @description How the barcode is written, see docs/reference/barcode-format.md: `CP1`, or `U2` for gates that read the codes of European railways. */
                format?: "CP1" | "U2";
            };
            header?: never;
            path: {
                /** @description An order_id. Another account's order looks like one that does not exist. */
                id: components["parameters"]["OrderId"];
                /** @description Which ticket, from 1. */
                n: number;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description What a gate reads, see docs/reference/barcode-format.md: ticket, journey and seat, nothing about the person. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "image/svg+xml": string;
                };
            };
            401: components["responses"]["Unauthenticated"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getTicketQr: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description An order_id. Another account's order looks like one that does not exist. */
                id: components["parameters"]["OrderId"];
                /** @description Which ticket, from 1. */
                n: number;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description What a gate reads, see docs/reference/barcode-format.md: ticket, journey and seat, nothing about the person. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "image/svg+xml": string;
                };
            };
            401: components["responses"]["Unauthenticated"];
            404: components["responses"]["NotFound"];
            503: components["responses"]["Unavailable"];
        };
    };
    askRecovery: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["Recovery"];
            };
        };
        responses: {
            /** @description If the account exists, an email is queued. The response is the same if it does not. */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Receipt"];
                };
            };
            400: components["responses"]["BadRequest"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            429: components["responses"]["TooManyAttempts"];
            503: components["responses"]["Unavailable"];
        };
    };
    resetPassword: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["PasswordReset"];
            };
        };
        responses: {
            /** @description Changed. All sessions have ended. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            400: components["responses"]["BadRequest"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            429: components["responses"]["TooManyAttempts"];
            503: components["responses"]["Unavailable"];
        };
    };
    takePaymentNotice: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description alipay, wechat_pay or stripe. */
                name: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": Record<string, never>;
                "application/x-www-form-urlencoded": Record<string, never>;
            };
        };
        responses: {
            /** @description Accepted. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/plain": string;
                };
            };
            401: components["responses"]["Unauthenticated"];
            404: components["responses"]["NotFound"];
            413: components["responses"]["BodyTooLarge"];
            503: components["responses"]["Unavailable"];
        };
    };
    getPayment: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A payment_id. Another account's payment looks like one that does not exist. */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description As it stands. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Payment"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            404: components["responses"]["NotFound"];
            503: components["responses"]["Unavailable"];
        };
    };
    getPermissions: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The permissions; none for an account that is not staff. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Permissions"];
                };
            };
            401: components["responses"]["Unauthenticated"];
        };
    };
    beginProviderSignIn: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Begun. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ProviderSignIn"];
                };
            };
            404: components["responses"]["NotFound"];
            502: components["responses"]["ProviderFailed"];
        };
    };
    finishProviderSignIn: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ProviderReturn"];
            };
        };
        responses: {
            /** @description Signed in. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ProviderSession"];
                };
            };
            400: components["responses"]["BadRequest"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            502: components["responses"]["ProviderFailed"];
            503: components["responses"]["Unavailable"];
        };
    };
    listSales: {
        parameters: {
            query?: {
                /** @description only those that sell it */
                departure_id?: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The sales. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Sales"];
                };
            };
            404: components["responses"]["NotFound"];
        };
    };
    enterSale: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description The ID of an on-sale event with a waiting room. */
                id: components["parameters"]["SaleId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description My place; `Retry-After` says when to ask again. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Entry"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            503: components["responses"]["Unavailable"];
        };
    };
    getEntry: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description The ID of an on-sale event with a waiting room. */
                id: components["parameters"]["SaleId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description My place; `Retry-After` says when to ask again. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Entry"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            503: components["responses"]["Unavailable"];
        };
    };
    getSaleRecord: {
        parameters: {
            query?: {
                /** @description the `X-Last-Page` of the answer before */
                after?: number;
            };
            header?: never;
            path: {
                /** @description The ID of an on-sale event with a waiting room. */
                id: components["parameters"]["SaleId"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Lines of text (docs/guide/waiting-room.md). */
            200: {
                headers: {
                    /** @description the last page in this answer */
                    "X-Last-Page"?: string;
                    [name: string]: unknown;
                };
                content: {
                    "text/plain; charset=utf-8": string;
                };
            };
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listSessions: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The newest first. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Sessions"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            503: components["responses"]["Unavailable"];
        };
    };
    signIn: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewSession"];
            };
        };
        responses: {
            /** @description A token. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Session"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["WrongCredentials"];
            403: components["responses"]["ChallengeRequired"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            429: components["responses"]["TooManyAttempts"];
            503: components["responses"]["Unavailable"];
        };
    };
    signOut: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            401: components["responses"]["Unauthenticated"];
        };
    };
    endSession: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description From the list of sessions. */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The session's tokens are revoked. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            401: components["responses"]["Unauthenticated"];
            404: components["responses"]["NotFound"];
            503: components["responses"]["Unavailable"];
        };
    };
    endOtherSessions: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Their tokens are revoked. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            401: components["responses"]["Unauthenticated"];
            503: components["responses"]["Unavailable"];
        };
    };
    refreshSession: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["Refresh"];
            };
        };
        responses: {
            /** @description A token and the next refresh token. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Session"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getSettings: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The public settings. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Settings"];
                };
            };
        };
    };
    getSetup: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The state of the first run. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        /** @description While true, the server prints a setup link at each start. */
                        needs_administrator: boolean;
                    };
                };
            };
        };
    };
    createFirstAdministrator: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    email: string;
                    /** @enum {string} */
                    language?: "zh" | "en";
                    password: string;
                    /** @description What follows `#token=` in the link. */
                    token: string;
                    username: string;
                };
            };
        };
        responses: {
            /** @description The administrator's account. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Account"];
                };
            };
            400: components["responses"]["BadRequest"];
            403: components["responses"]["Forbidden"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getShop: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK, with an ETag. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Shop"];
                };
            };
            /** @description Not changed since the ETag in If-None-Match. */
            304: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    getShopImage: {
        parameters: {
            query?: {
                /** @description As in the image's `url`. With it, caches keep the image for a year. */
                v?: string;
            };
            header?: never;
            path: {
                /** @description The kind of image. */
                name: "logo" | "icon_192" | "icon_512" | "icon_maskable";
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK, with an ETag. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "image/jpeg": string;
                    "image/png": string;
                    "image/webp": string;
                };
            };
            /** @description Not changed since the ETag in If-None-Match. */
            304: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            404: components["responses"]["NotFound"];
        };
    };
    getShopPage: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description `terms`, `privacy-notice`, or the slug of a help page. */
                name: components["parameters"]["ShopPageSlug"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK, with an ETag. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ShopPage"];
                };
            };
            /** @description Not changed since the ETag in If-None-Match. */
            304: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            404: components["responses"]["NotFound"];
            503: components["responses"]["Unavailable"];
        };
    };
    getStatement: {
        parameters: {
            query?: {
                /**
                 * @description Left out: this month.
                 * @example 2026-11
                 */
                month?: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The month. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Statement"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    findStations: {
        parameters: {
            query?: {
                /** @description The maximum number of results. */
                limit?: number;
                /** @description What was typed; empty: the busiest stations. Case, width, accents, punctuation, traditional characters and endings such as 站 make no difference. */
                q?: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description At most `limit` stations. */
            200: {
                headers: {
                    /** @description The ETag of the response. */
                    ETag?: string;
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Stations"];
                };
            };
            /** @description Not changed since the ETag in If-None-Match. */
            304: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            422: components["responses"]["Unprocessable"];
        };
    };
    proposeTasks: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AgencyWords"];
            };
        };
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyProposals"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    quoteTask: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AgencyTaskOrder"];
            };
        };
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyTaskQuote"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listTasks: {
        parameters: {
            query?: {
                /** @description The `next` of the page before. */
                before?: string;
                /** @description Then or later. */
                from?: string;
                /** @description The maximum number of results. */
                limit?: number;
                /** @description Only those that match. */
                office?: string;
                /** @description Only the parts of this task. */
                part_of?: string;
                /** @description Only those that match. */
                pnr?: string;
                /** @description Only those that match. */
                request_id?: string;
                /** @description Only those that match. */
                source?: "page" | "api" | "schedule" | "host";
                /** @description Only those that match. */
                state?: "PENDING" | "ASSIGNED" | "RUNNING" | "RETRY_WAIT" | "UNCERTAIN" | "MANUAL" | "DONE" | "FAILED" | "CANCELLED" | "EXPIRED";
                /** @description Several states with commas: `FAILED,EXPIRED`. */
                states?: string;
                /** @description A terminal_id. */
                terminal?: string;
                /** @description Only those that match. */
                type?: "query_av" | "book_pnr" | "extract_pnr" | "cancel_passenger" | "cancel_pnr" | "issue_ticket" | "extract_ticket_no" | "authorize_pnr";
                /** @description Before. */
                until?: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyTasks"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    publishTask: {
        parameters: {
            query?: never;
            header: {
                /** @description 1 to 255 visible ASCII characters, such as a UUID. Use a new key for each request, and the same key for its retries. */
                "Idempotency-Key": components["parameters"]["IdempotencyKey"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AgencyTaskOrder"];
            };
        };
        responses: {
            /** @description Done. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyTask"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getTask: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A task_id. */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyTaskDetail"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    cancelTask: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A task_id. */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    getTaskResult: {
        parameters: {
            query?: {
                /** @description Where the part begins: 0, then the `next` of the part before. */
                offset?: number;
            };
            header?: never;
            path: {
                /** @description A task_id. */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyResultPart"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    retryOwnTask: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A task_id. */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The task that does the work. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyTaskName"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    listOwnTerminals: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AgencyOwnTerminals"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["Forbidden"];
            503: components["responses"]["Unavailable"];
        };
    };
    getTicketKeys: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The keys in use, the newest first. */
            200: {
                headers: {
                    /** @description The ETag of the response. */
                    ETag?: string;
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["TicketKeys"];
                };
            };
            /** @description Not changed since the ETag in If-None-Match. */
            304: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    issueClientToken: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/x-www-form-urlencoded": {
                    client_id?: string;
                    client_secret?: string;
                    /** @enum {string} */
                    grant_type: "client_credentials";
                };
            };
        };
        responses: {
            /** @description For `Authorization: Bearer`. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ClientToken"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["WrongCredentials"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
        };
    };
    listTrips: {
        parameters: {
            query?: {
                /** @description The `next_cursor` of the previous page of the same list. */
                cursor?: string;
                /** @description The most orders on a page. A page may be shorter although another follows. */
                limit?: number;
                /** @description Which list. */
                when?: "upcoming" | "past";
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description One page. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Orders"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            422: components["responses"]["Unprocessable"];
            503: components["responses"]["Unavailable"];
        };
    };
    watchTrips: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A stream. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/event-stream": string;
                };
            };
            401: components["responses"]["Unauthenticated"];
            503: components["responses"]["Unavailable"];
        };
    };
    joinWaitlist: {
        parameters: {
            query?: never;
            header: {
                /** @description The admission token, for an on-sale event with a waiting room. */
                Admission?: components["parameters"]["Admission"];
                /** @description 1 to 255 visible ASCII characters, such as a UUID. Use a new key for each request, and the same key for its retries. */
                "Idempotency-Key": components["parameters"]["IdempotencyKey"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewWaiting"];
            };
        };
        responses: {
            /** @description An order that is INIT: it joins the queue once its deposit is paid, until `hold_expires_at`. */
            201: {
                headers: {
                    /** @description true when this is a replay of the first response */
                    "Idempotency-Replayed"?: "true";
                    /** @description The journal position that this response reflects; a later one on a replay. */
                    "X-Data-Seq"?: string;
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Order"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["ChallengeRequired"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            429: components["responses"]["TooManyAttempts"];
            503: components["responses"]["Unavailable"];
        };
    };
    listWatchJobs: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The jobs. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["WatchJobs"];
                };
            };
            401: components["responses"]["Unauthenticated"];
            503: components["responses"]["Unavailable"];
        };
    };
    addWatchJob: {
        parameters: {
            query?: never;
            header: {
                /** @description 1 to 255 visible ASCII characters, such as a UUID. Use a new key for each request, and the same key for its retries. */
                "Idempotency-Key": components["parameters"]["IdempotencyKey"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewWatchJob"];
            };
        };
        responses: {
            /** @description The job is running. The same key returns the same job. */
            201: {
                headers: {
                    Location?: string;
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["WatchJob"];
                };
            };
            400: components["responses"]["BadRequest"];
            401: components["responses"]["Unauthenticated"];
            403: components["responses"]["ChallengeRequired"];
            404: components["responses"]["NotFound"];
            409: components["responses"]["Conflict"];
            413: components["responses"]["BodyTooLarge"];
            415: components["responses"]["UnsupportedMediaType"];
            422: components["responses"]["Unprocessable"];
            429: components["responses"]["TooManyAttempts"];
            503: components["responses"]["Unavailable"];
        };
    };
    stopWatchJob: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description A watch_id. */
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The job has stopped. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            401: components["responses"]["Unauthenticated"];
            404: components["responses"]["NotFound"];
            503: components["responses"]["Unavailable"];
        };
    };
    getHealth: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description ok */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/plain": string;
                };
            };
        };
    };
    getLeadership: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description leader */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/plain": string;
                };
            };
            503: components["responses"]["Unavailable"];
        };
    };
    getWebManifest: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK, with an ETag. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/manifest+json": Record<string, never>;
                };
            };
            /** @description Not changed since the ETag in If-None-Match. */
            304: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    getMetrics: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Metrics. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/plain": string;
                };
            };
        };
    };
    getOpenApi: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OpenAPI 3.1. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Record<string, never>;
                };
            };
            /** @description Not changed since the ETag in If-None-Match. */
            304: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    getReadiness: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description ready */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/plain": string;
                };
            };
            503: components["responses"]["Unavailable"];
        };
    };
    getShopTheme: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK, with an ETag. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/css": string;
                };
            };
            /** @description Not changed since the ETag in If-None-Match. */
            304: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
}
