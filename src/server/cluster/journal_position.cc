#include "server/cluster/journal_position.h"

#include <string>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "platform/http_server/talk.h"
#include "platform/text/ascii.h"
#include "platform/text/scan.h"
#include "server/common/answers.h"

namespace chepiao::api {
namespace {

constexpr auto kPositionHeader = "Journal-Position";
constexpr auto kPositionCookie = std::string_view{"chepiao_position"};

class amending_responder final : public http::responder {
 public:
  amending_responder(std::unique_ptr<http::responder> inner,
                     std::function<void(http::response&)> amend)
      : inner_{std::move(inner)}, amend_{std::move(amend)} {}

  void respond(http::response answer) override {
    amend_(answer);
    inner_->respond(std::move(answer));
  }
  std::shared_ptr<http::event_stream> stream() override { return inner_->stream(); }
  void converse(http::request const& request, http::talk with) override {
    inner_->converse(request, std::move(with));
  }

 private:
  std::unique_ptr<http::responder> inner_;
  std::function<void(http::response&)> amend_;
};

std::uint64_t position_in_cookies(std::string_view cookies) {
  while (!cookies.empty()) {
    auto value = trim(take_field(cookies, ';'), kSpaceOrTab);
    if (take_field(value, '=') == kPositionCookie) {
      return parse_integer<std::uint64_t>(value).value_or(0);
    }
  }
  return 0;
}

}  // namespace

result<wanted_position> wanted_position_of(http::request const& request) {
  auto const header = request.header("journal-position");
  if (!header) {
    return wanted_position{.seq = position_in_cookies(request.header("cookie").value_or(""))};
  }
  auto const seq = parse_integer<std::uint64_t>(*header);
  if (!seq) {
    return refuse(refusal_code::invalid_field, kPositionHeader);
  }
  return wanted_position{.seq = *seq, .is_required = true};
}

std::unique_ptr<http::responder> amending(std::unique_ptr<http::responder> inner,
                                          std::function<void(http::response&)> amend) {
  return std::make_unique<amending_responder>(std::move(inner), std::move(amend));
}

void state_position(http::response& answer, std::uint64_t seq) {
  answer.headers.emplace_back(kPositionHeader, std::to_string(seq));
}

http::route with_position(http::route route, std::function<std::uint64_t()> durable_seq) {
  auto const sets_cookie = route.method != "GET" && route.pattern.starts_with("/api/v1/");
  auto amend = [sets_cookie, durable_seq = std::move(durable_seq)](http::response& answer) {
    auto const seq = durable_seq();
    state_position(answer, seq);
    if (sets_cookie && answer.status < 300) {
      answer.headers.emplace_back(
          "Set-Cookie", fmt::format("{}={}; Max-Age=10; Path=/api/v1; HttpOnly; SameSite=Strict",
                                    kPositionCookie, seq));
    }
  };
  route.handle = [amend = std::move(amend), next = std::move(route.handle)](
                     http::request&& request, std::unique_ptr<http::responder> reply) {
    // The leader needs no position, but a client's mistake should show on every node.
    if (auto const wanted = wanted_position_of(request); !wanted) {
      return reply->respond(refused(wanted.error()));
    }
    next(std::move(request), amending(std::move(reply), amend));
  };
  return route;
}

}  // namespace chepiao::api
