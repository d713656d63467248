#include "server/agency/news_board.h"

#include <string>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "server/agency/numbers.h"
#include "server/agency/task_words.h"

namespace chepiao::api::cloud {
namespace {

std::string_view word_for(bureau::news::subject about) {
  switch (about) {
    case bureau::news::subject::task:
      return "task";
    case bureau::news::subject::terminal:
      return "terminal";
    case bureau::news::subject::money:
      return "money";
    case bureau::news::subject::inbox:
      break;
  }
  return "inbox";
}

std::string news_text(bureau::news const& one) {
  switch (one.about) {
    case bureau::news::subject::task:
      return fmt::format(R"({{"task_id":"{}","state":"{}"}})", cloud::text_of(one.task),
                         code_of(one.state));
    case bureau::news::subject::terminal:
      return fmt::format(R"({{"terminal_id":"{}"}})", cloud::text_of(one.terminal));
    case bureau::news::subject::money:
    case bureau::news::subject::inbox:
      break;
  }
  return "{}";
}

}  // namespace

void news_board::add(interest in, std::shared_ptr<http::event_stream> to) {
  // Nothing comes between "look again", for whatever was missed before this, and what follows it.
  auto const lock = std::lock_guard{mutex_};
  std::erase_if(readers_, [](reader const& each) { return !each.to->open(); });
  if (to->send("reset", "{}", "")) {
    readers_.push_back({.in = std::move(in), .to = std::move(to)});
  }
}

void news_board::on_news(std::span<bureau::news const> all) {
  auto const lock = std::lock_guard{mutex_};
  if (readers_.empty()) {
    return;
  }
  for (auto const& one : all) {
    std::erase_if(readers_, [&](reader const& each) {
      return each.in(one) &&
             !each.to->send(word_for(one.about), news_text(one), std::to_string(one.seq));
    });
  }
}

void news_board::close() {
  auto const lock = std::lock_guard{mutex_};
  for (auto const& each : readers_) {
    each.to->close();
  }
  readers_.clear();
}

}  // namespace chepiao::api::cloud
