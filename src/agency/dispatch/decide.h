#pragma once

#include "agency/dispatch/book.h"

// What a command would lead to. Changes nothing.

namespace chepiao::agency {

using decision = dispatcher::decision;

result<decision> decide(book const&, accept_task const&, instant now);
result<decision> decide(book const&, cancel_task const&, instant now);
result<decision> decide(book const&, settle_task const&, instant now);
result<decision> decide(book const&, move_task const&, instant now);
result<decision> decide(book const&, rank_task const&, instant now);
result<decision> decide(book const&, take_tasks const&, instant now);
result<decision> decide(book const&, report_task const&, instant now);
result<decision> decide(book const&, put_terminal const&, instant now);
result<decision> decide(book const&, change_funds const&, instant now);
result<decision> decide(book const&, pass_on_funds const&, instant now);
result<decision> decide(book const&, post_sale const&, instant now);
result<decision> decide(book const&, set_credit const&, instant now);
result<decision> decide(book const&, pass_time const&, instant now);

// When what is over has to be forgotten next.
std::optional<instant> next_forgetting(book const&);

}  // namespace chepiao::agency
