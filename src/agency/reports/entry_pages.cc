#include "agency/reports/entry_pages.h"

namespace chepiao::reports {

entry_pages::entry_pages(bureau::money_desk const& desk,
                         account_id user,
                         instant from,
                         instant until)
    : desk_{&desk}, user_{user}, within_{from, until} {}

void entry_pages::look_back() {
  places_.emplace();
  auto const newest = desk_->entries(user_, {.before = 0, .limit = 1}, within_).rows;
  auto before = newest.empty() ? 0 : newest.front().id + 1;
  while (before != 0) {
    places_->push_back(before);
    before = desk_->entries(user_, {.before = before, .limit = bureau::kPageMax}, within_).next;
  }
}

void entry_pages::read(std::uint64_t before) {
  now_ = desk_->entries(user_, {.before = before, .limit = bureau::kPageMax}, within_).rows;
}

bureau::entry_row const* entry_pages::next() {
  if (!places_) {
    look_back();
  }
  while (now_.empty()) {
    if (places_->empty()) {
      return nullptr;
    }
    read(places_->back());
    places_->pop_back();
  }
  told_ = now_.back();
  now_.pop_back();
  return &*told_;
}

}  // namespace chepiao::reports
