"""What a search costs, and what its index costs."""
