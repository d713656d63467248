#pragma once

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "planning/catalog_drafts/draft_service.h"
#include "platform/http_client/caller.h"
#include "platform/runtime/bell_thread.h"
#include "platform/runtime/service_failures.h"

namespace chepiao {

// Fetches a timetable at intervals and hands it to draft_service::import_fetched(). What fails is
// recorded, and tried again with the next fetch. Thread: "timetable".
class timetable_fetcher {
 public:
  static constexpr auto kServiceName = std::string_view{"timetable_feed"};

  struct options {
    std::string url;  // empty: there is nothing to fetch; it may hold a secret, like the headers
    std::vector<std::pair<std::string, std::string>> headers;
    seconds interval{};
  };

  struct dependencies {
    draft_service& drafts;
    outbound::caller& calls;
    outbound::caller&
        public_calls;  // for redirects to other sites: never into the server's network
    service_failures& failures;
    clock const& time;
  };

  timetable_fetcher(options, dependencies);
  ~timetable_fetcher();  // stop()

  void start();
  void stop();

 private:
  struct mailbox;  // shared with the callback, which may run after this is gone

  milliseconds work();
  void fetch(std::string url);
  void take(std::expected<outbound::answer, outbound::no_answer> const&);
  void fail(std::string_view operation, failure_reason, std::string_view what);
  std::string host() const;

  options options_;
  dependencies with_;
  instant due_{};
  std::string fetching_;  // the address that is being asked; empty: none
  int redirects_ = 0;
  std::shared_ptr<mailbox> mailbox_;
};

}  // namespace chepiao
