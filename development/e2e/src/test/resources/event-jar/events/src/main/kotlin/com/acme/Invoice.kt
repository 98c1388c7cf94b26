package com.acme

data class Invoice @JvmOverloads constructor(
    val id: String,
    val note: String? = "Thank you",
    val dueInDays: Int = 30,
    val currency: String = "EUR",
)
